from seatrial import RecordedHistory, check_history


class Store:
    values = {}

    def put(self, key, value):
        self.values[key] = value

    def get(self, key):
        return self.values.get(key)


history = RecordedHistory()
history.call("a", "put", "x", 1)
history.returns("a")
history.call("a", "put", "x", 2)
history.times_out("a")
history.call("b", "get", "x")
history.returns("b", 2)
history.call("c", "get", "x")
history.returns("c", 1)

check_history(history, Store, key=lambda method, key, *rest: key)
