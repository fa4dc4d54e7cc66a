"""How a class has answered a question."""
