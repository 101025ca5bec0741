"""An asyncio service and its test, which ``seatrial new NAME --like asyncio`` copies."""
