"""People who call and ride several elevators (after tlaplus/Examples, MultiCarElevator)."""

from dataclasses import dataclass, field
from typing import NamedTuple

from seatrial import Process, System, choose, initially, may, require, scenario


class Call(NamedTuple):
    floor: int
    direction: int


@dataclass
class Person:
    location: int | str = 1
    destination: int = 1
    waiting: bool = False


@dataclass
class Car:
    name: str
    floor: int = 1
    direction: int = 0
    is_open: bool = False
    buttons: set = field(default_factory=set)

    def serves(self, call):
        return call.floor == self.floor and call.direction == self.direction


def heading(start, end):
    return 1 if end > start else -1


class Building(Process):
    def __init__(self, people, cars, floors):
        self.floors = list(range(1, floors + 1))
        self.people = [Person() for _ in range(people)]
        self.cars = [Car(f"car-{i}") for i in range(cars)]
        self.calls = set()

    @initially
    def scatter(self):
        for person in self.people:
            person.location = choose(self.floors)
            person.destination = choose(self.floors)
        for car in self.cars:
            car.floor = choose(self.floors)

    def waiting_for(self, floor, direction):
        return [
            person
            for person in self.people
            if person.waiting and person.location == floor and heading(floor, person.destination) == direction
        ]

    def leaving(self, car):
        return [p for p in self.people if p.location == car.name and p.destination == car.floor]

    def should_open(self, car):
        return car.floor in car.buttons or any(car.serves(call) for call in self.calls)

    @may
    def pick_a_destination(self):
        person = choose([person for person in self.people if not person.waiting])
        person.destination = choose([floor for floor in self.floors if floor != person.location])

    @may
    def call_a_car(self):
        person = choose([p for p in self.people if not p.waiting and p.location != p.destination])
        call = Call(person.location, heading(person.location, person.destination))
        if not any(car.is_open and car.serves(call) for car in self.cars):
            self.calls.add(call)
        person.waiting = True

    @may
    def open_doors(self):
        car = choose(self.cars)
        require(not car.is_open and self.should_open(car))
        car.is_open = True
        car.buttons.discard(car.floor)
        self.calls.discard(Call(car.floor, car.direction))

    @may
    def enter(self):
        car = choose([car for car in self.cars if car.is_open])
        for person in self.waiting_for(car.floor, car.direction):
            person.location = car.name
            car.buttons.add(person.destination)

    @may
    def leave(self):
        car = choose([car for car in self.cars if car.is_open])
        for person in self.leaving(car):
            person.location = car.floor
            person.waiting = False

    @may
    def close_doors(self):
        car = choose([car for car in self.cars if car.is_open])
        require(not self.leaving(car) and not self.waiting_for(car.floor, car.direction))
        car.is_open = False

    @may
    def move(self):
        car = choose([car for car in self.cars if car.direction and not car.is_open])
        require(car.floor not in car.buttons and car.floor + car.direction in self.floors)
        for call in self.calls:
            if car.serves(call):
                require(any(other.name != car.name and other.serves(call) for other in self.cars))
        car.floor += car.direction

    @may
    def halt(self):
        car = choose([car for car in self.cars if car.direction and not car.is_open])
        require(not self.should_open(car) and car.floor + car.direction not in self.floors)
        car.direction = 0

    @may
    def dispatch(self):
        call = choose(self.calls)
        candidates = []
        for car in self.cars:
            approaches = car.floor == call.floor or heading(car.floor, call.floor) == call.direction
            if not car.direction or (car.direction == call.direction and approaches):
                candidates.append(car)
        require(candidates)
        closest = min(candidates, key=lambda car: abs(car.floor - call.floor))
        require(not closest.direction)
        closest.floor, closest.direction = call


@scenario
def elevators(people=2, cars=2, floors=2):
    return System(building=Building(people, cars, floors))


@elevators.always
def nothing_is_in_vain(building):
    for car in building.cars:
        riders = [person for person in building.people if person.location == car.name]
        for floor in car.buttons:
            assert any(person.destination == floor for person in riders)
        for person in riders:
            assert person.destination == car.floor or heading(car.floor, person.destination) == car.direction
    for call in building.calls:
        assert building.waiting_for(call.floor, call.direction)
