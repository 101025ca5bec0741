"""A message may have a keyword argument called `name`."""

from seatrial import Process, System, may, scenario


class Api(Process):
    pods = set()

    def create(self, name):
        self.pods.add(name)


class User(Process):
    api: Api

    @may
    def ask(self):
        self.api.create(name="web")


@scenario
def s():
    return System(api=Api(), user=User(), limits={"messages": 1})
