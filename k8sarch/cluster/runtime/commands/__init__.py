"""The programs that only containers have."""
