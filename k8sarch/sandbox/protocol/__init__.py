"""What a page and its sandbox send each other: requests, messages, and the rows of the projection."""
