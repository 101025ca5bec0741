"""The wording, pictures and controls of a whole cluster. Start with `description`."""
