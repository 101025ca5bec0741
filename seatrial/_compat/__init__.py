"""Keep programs and data of earlier releases working."""
