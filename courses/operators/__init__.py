"""The operators' page, which lists the site's own processes and the classes that they serve."""
