"""The states of elevators.py, counted by a plain breadth-first search. A rider of car i is at ~i."""

from collections import namedtuple
from itertools import product

from breadth_first import count_states, replaced

Person = namedtuple("Person", "location destination waiting")
Car = namedtuple("Car", "floor direction is_open buttons")


def heading(start, end):
    return 1 if end > start else -1


def waiting_for(people, floor, direction):
    return [
        p for p in people if p.waiting and p.location == floor and heading(floor, p.destination) == direction
    ]


def steps_of_people(people, cars, calls, floors):
    for i, person in enumerate(people):
        if person.waiting:
            continue
        for floor in floors:
            if floor != person.location:
                yield replaced(people, i, person._replace(destination=floor)), cars, calls
        if person.location != person.destination:
            call = person.location, heading(person.location, person.destination)
            is_served = any(car.is_open and car[:2] == call for car in cars)
            yield (
                replaced(people, i, person._replace(waiting=True)),
                cars,
                calls if is_served else calls | {call},
            )


def steps_of_cars(people, cars, calls, floors):
    for i, car in enumerate(cars):
        if car.is_open:
            entering = waiting_for(people, car.floor, car.direction)
            rider = Person(~i, car.floor, True)
            if entering:
                new = tuple(p._replace(location=~i) if p in entering else p for p in people)
                buttons = car.buttons | {p.destination for p in entering}
                yield new, replaced(cars, i, car._replace(buttons=buttons)), calls
            if rider in people:
                yield (
                    tuple(Person(car.floor, car.floor, False) if p == rider else p for p in people),
                    cars,
                    calls,
                )
            elif not entering:
                yield people, replaced(cars, i, car._replace(is_open=False)), calls
            continue
        is_called = car[:2] in calls
        if is_called or car.floor in car.buttons:
            opened = car._replace(is_open=True, buttons=car.buttons - {car.floor})
            yield people, replaced(cars, i, opened), calls - {car[:2]}
        if not car.direction or car.floor in car.buttons:
            continue
        if car.floor + car.direction not in floors:
            if not is_called:
                yield people, replaced(cars, i, car._replace(direction=0)), calls
        elif not is_called or sum(other[:2] == car[:2] for other in cars) > 1:
            yield people, replaced(cars, i, car._replace(floor=car.floor + car.direction)), calls


def successors(state, floors):
    people, cars, calls = state
    yield from steps_of_people(*state, floors)
    yield from steps_of_cars(*state, floors)
    for floor, direction in calls:
        candidates = [
            (abs(car.floor - floor), i)
            for i, car in enumerate(cars)
            if not car.direction
            or (car.direction == direction and (car.floor == floor or heading(car.floor, floor) == direction))
        ]
        if candidates and not cars[i := min(candidates)[1]].direction:
            yield people, replaced(cars, i, cars[i]._replace(floor=floor, direction=direction)), calls


def is_valid(state):
    people, cars, calls = state
    for i, car in enumerate(cars):
        goals = {p.destination for p in people if p.location == ~i}
        if not car.buttons <= goals or any(
            heading(car.floor, g) != car.direction for g in goals - {car.floor}
        ):
            return False
    return all(waiting_for(people, *call) for call in calls)


def search(people=2, cars=2, floors=2):
    numbers = range(1, floors + 1)
    persons = [Person(start, end, False) for start in numbers for end in numbers]
    parked = [Car(floor, 0, False, frozenset()) for floor in numbers]
    initial = product(product(persons, repeat=people), product(parked, repeat=cars), [frozenset()])
    return count_states(initial, lambda state: successors(state, numbers), is_valid)
