"""Lets several server processes share one PostgreSQL database. Nothing here runs with SQLite.

A shard is a class, or a person who is in none. One process owns a shard and serves everything that concerns
it. ARCHITECTURE.md follows a request through this package.
"""
