// This program is seatrial's driver for etcd's Raft library. It reads one JSON request per line, applies the event
// to a real node and writes one JSON response. docs/guides/real-code.md specifies the protocol.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"runtime/debug"
	"slices"
	"strings"
)

// A driverError is a bad request or a driver failure, as opposed to a panic in the library.
type driverError string

func fail(format string, args ...any) { panic(driverError(fmt.Sprintf(format, args...))) }

// Nodes restores any earlier state by replaying the requests that first reached it.
type Nodes struct {
	reached map[string]Request
	live    map[string]*Node // cached nodes, which need no replay
}

const maxLive = 1000

func (nodes *Nodes) handle(request Request) (response Response) {
	if request.Do == "about" {
		return Response{About: about()}
	}
	replaying := true
	defer func() {
		p := recover()
		if message, ok := p.(driverError); ok {
			response = Response{Error: string(message)}
		} else if p != nil && replaying {
			response = Response{Error: fmt.Sprintf("cannot restore state %s: %v", request.State, p)}
		} else if p != nil {
			response = Response{Panic: fmt.Sprint(p)}
		}
	}()
	if request.Do == "receive" && request.Message == nil {
		fail("a receive request needs a message")
	}
	n := nodes.restore(request)
	replaying = false
	step, enabled := n.apply(request.Event)
	if !enabled {
		nodes.cache(request.State, n)
		return Response{Not: true}
	}
	state := stateID(n)
	if _, ok := nodes.reached[state]; !ok {
		nodes.reached[state] = request
	}
	nodes.cache(state, n)
	return Response{State: state, View: n.view(), Step: step}
}

func (nodes *Nodes) cache(state string, n *Node) {
	if len(nodes.live) == maxLive {
		clear(nodes.live)
	}
	nodes.live[state] = n
}

func (nodes *Nodes) restore(request Request) *Node {
	if n, ok := nodes.live[request.State]; ok && request.State != "" {
		delete(nodes.live, request.State) // its next event changes it
		return n
	}
	var past []Event
	first, wanted := request, request.State
	for first.State != "" {
		before, ok := nodes.reached[first.State]
		if !ok {
			fail("unknown state %q: use a state from an earlier response", first.State)
		}
		past, first = append(past, before.Event), before
	}
	if first.ID == 0 || first.ID > first.Peers {
		fail("invalid id: %d. Use 1 to peers, which is %d", first.ID, first.Peers)
	}
	n := newNode(first.ID, first.Group)
	for _, event := range slices.Backward(past) {
		n.apply(event)
	}
	if wanted != "" && stateID(n) != wanted {
		fail("replay did not reproduce state %s: the library is not deterministic, or state.go must exclude another field", wanted)
	}
	return n
}

// apply handles an event. A disabled event leaves the node unchanged.
func (n *Node) apply(e Event) (step Step, enabled bool) {
	if e.Do == "look" {
		return step, true
	}
	if n.up() == (e.Do == "restart") {
		return step, false
	}
	switch e.Do {
	case "crash":
		n.stop()
		return step, true
	case "restart":
		n.start()
	default:
		if !n.step(e) {
			return step, false
		}
	}
	if e.Do == "receive" {
		step.Received = receivedContext(e.Message)
	}
	n.processReady(e.Crash, &step)
	return step, true
}

func about() string {
	built, _ := debug.ReadBuildInfo()
	for _, module := range built.Deps {
		if strings.Contains(module.Path, "etcd") {
			return module.Path + " " + module.Version
		}
	}
	return ""
}

func main() {
	nodes := Nodes{map[string]Request{}, map[string]*Node{}}
	in, out := bufio.NewReaderSize(os.Stdin, 1<<16), json.NewEncoder(os.Stdout)
	for {
		line, err := in.ReadBytes('\n')
		if err != nil {
			return
		}
		var request Request
		if err := json.Unmarshal(line, &request); err != nil {
			out.Encode(Response{Error: err.Error()})
			continue
		}
		out.Encode(nodes.handle(request))
	}
}
