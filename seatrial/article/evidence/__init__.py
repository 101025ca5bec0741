"""Properties, scenarios, lemmas, calculations and simulations that test the article's claims."""
