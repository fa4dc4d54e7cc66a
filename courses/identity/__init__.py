"""Who a request comes from: users, browser sessions, personal codes, and limits on wrong codes."""
