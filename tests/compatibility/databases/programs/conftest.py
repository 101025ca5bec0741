from hypothesis import Phase, settings
from hypothesis.database import DirectoryBasedExampleDatabase

database = DirectoryBasedExampleDatabase("examples")
settings.register_profile("record", derandomize=False, database=database)
settings.register_profile("replay", derandomize=False, database=database, phases=[Phase.reuse])
