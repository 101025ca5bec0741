package main

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"reflect"
	"slices"
)

// Fields excluded from the state id, keyed by type.field, field or type, with the reason. All others are hashed.
var excluded = map[string]string{
	"raft.electionElapsed":           "timer; serialize records only whether the lease has expired",
	"raft.heartbeatElapsed":          "timer; heartbeats are explicit events",
	"raft.randomizedElectionTimeout": "random; election timeouts are explicit events",
	"raft.elapsed":                   "timer in old versions",
	"raft.rand":                      "random source in old versions",
	"raft.tick":                      "determined by the role",
	"raft.step":                      "determined by the role",
	"raft.logger":                    "stateless",
	"raft.traceLogger":               "unused",
	"raftLog.logger":                 "stateless",
	"raftLog.storage":                "already hashed as Node.disk",
	"unstable.logger":                "stateless",
	"Progress.RecentActive":          "overwritten by quorum events; serialize adds it when snapshots, which read it, are enabled",
	"MemoryStorage.Mutex":            "the driver is single-threaded",
	"MemoryStorage.callStats":        "statistics",
	"MessageState":                   "protobuf cache",
	"sizeCache":                      "protobuf cache",
	"unknownFields":                  "always empty",
}

// stateID hashes a node's complete state, including unexported fields. Equal states have equal ids.
func stateID(n *Node) string {
	sum := sha256.Sum256(serialize(make([]byte, 0, 4096), reflect.ValueOf(n).Elem(), n.Snapshots))
	return hex.EncodeToString(sum[:10])
}

// serialize appends a canonical encoding of v. It includes Progress.RecentActive only if active is set.
func serialize(to []byte, v reflect.Value, active bool) []byte {
	switch v.Kind() {
	case reflect.Pointer, reflect.Interface:
		if v.IsNil() {
			return append(to, 0)
		}
		return serialize(append(to, 1), v.Elem(), active)
	case reflect.Struct:
		plan := planFor(v.Type())
		switch plan.name {
		case "Inflights", "inflights":
			return serializeRing(to, v, active)
		case "raft":
			if clock := v.FieldByName("electionElapsed"); clock.IsValid() {
				to = append(to, bit(clock.Int() >= v.FieldByName("electionTimeout").Int()))
			}
		case "Progress":
			to = append(to, bit(active && v.FieldByName("RecentActive").Bool()))
		}
		for _, i := range plan.fields {
			to = serialize(to, v.Field(i), active)
		}
		return to
	case reflect.Map:
		var pairs []string
		for iter := v.MapRange(); iter.Next(); {
			pairs = append(pairs, string(serialize(serialize(nil, iter.Key(), active), iter.Value(), active)))
		}
		slices.Sort(pairs)
		return serialize(to, reflect.ValueOf(pairs), active)
	case reflect.Slice, reflect.Array:
		to = binary.AppendUvarint(to, uint64(v.Len()))
		for i := range v.Len() {
			to = serialize(to, v.Index(i), active)
		}
		return to
	case reflect.String:
		return append(binary.AppendUvarint(to, uint64(v.Len())), v.String()...)
	case reflect.Bool:
		return append(to, bit(v.Bool()))
	case reflect.Int, reflect.Int32, reflect.Int64:
		return binary.AppendVarint(to, v.Int())
	case reflect.Uint8, reflect.Uint32, reflect.Uint64:
		return binary.AppendUvarint(to, v.Uint())
	}
	panic(fmt.Sprintf("cannot hash type %s: add it to state.go", v.Type()))
}

// A plan caches the fields to hash for a struct type. Looking them up each time would dominate the run time.
type plan struct {
	name   string
	fields []int
}

var plans = map[reflect.Type]*plan{}

func planFor(t reflect.Type) *plan {
	if plans[t] == nil {
		plans[t] = &plan{name: t.Name()}
		for i := range t.NumField() {
			field := t.Field(i)
			if excluded[t.Name()+"."+field.Name]+excluded[field.Name]+excluded[field.Type.Name()] == "" {
				plans[t].fields = append(plans[t].fields, i)
			}
		}
	}
	return plans[t]
}

// serializeRing appends the contents of a ring buffer, independent of their offset.
func serializeRing(to []byte, v reflect.Value, active bool) []byte {
	start, size, buffer := v.FieldByName("start").Int(), v.FieldByName("size").Int(), v.FieldByName("buffer")
	count := v.FieldByName("count").Int()
	to = binary.AppendVarint(to, count)
	for i := range count {
		to = serialize(to, buffer.Index(int((start+i)%size)), active)
	}
	return to
}

func bit(yes bool) byte {
	if yes {
		return 1
	}
	return 0
}

// lookup follows a path of field names, exported or not. To support several library versions, it dereferences
// any pointers and skips names that do not exist.
func lookup(value any, names ...string) reflect.Value {
	v := reflect.ValueOf(value)
	for i := 0; ; i++ {
		for v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface {
			v = v.Elem()
		}
		if i == len(names) || !v.IsValid() {
			return v
		}
		if field := v.FieldByName(names[i]); field.IsValid() {
			v = field
		}
	}
}

// number reads an integer field, or returns 0 if a pointer on the path is nil.
func number(value any, names ...string) uint64 {
	switch v := lookup(value, names...); {
	case !v.IsValid():
		return 0
	case v.CanInt():
		return uint64(v.Int())
	default:
		return v.Uint()
	}
}

func pointer[T any](value any, names ...string) *T {
	return (*T)(lookup(value, names...).Addr().UnsafePointer())
}
