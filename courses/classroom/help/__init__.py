"""Raised hands and offers."""
