package libvirt

import (
	"encoding/binary"
	"slices"
	"testing"
)

// message returns a libvirt RPC message with the given header fields.
func message(program, procedure uint32, payload []byte) []byte {
	var b []byte
	for _, w := range []uint32{uint32(headerSize + len(payload)), program, 1, procedure, 2, 0, 0} {
		b = binary.BigEndian.AppendUint32(b, w)
	}
	return append(b, payload...)
}

func event(domain, name, details string) []byte {
	text := func(b []byte, s string) []byte {
		b = append(binary.BigEndian.AppendUint32(b, uint32(len(s))), s...)
		return append(b, make([]byte, -len(s)&3)...)
	}
	b := text([]byte{0, 0, 0, 7}, domain)
	b = text(append(b, make([]byte, 20)...), name)
	b = append(b, make([]byte, 12)...)
	if details == "" {
		return message(qemuProgram, qemuMonitorEvent, append(b, 0, 0, 0, 0))
	}
	return message(qemuProgram, qemuMonitorEvent, text(append(b, 0, 0, 0, 1), details))
}

func TestQEMUsEventsAreFoundHoweverTheyAreCut(t *testing.T) {
	stream := slices.Concat(
		message(0x20008086, 6, make([]byte, 50)), // another program's
		event("mica-i-1", "POWERDOWN", ""),
		message(qemuProgram, 4, make([]byte, 4)),                               // an answer
		message(qemuProgram, qemuMonitorEvent, []byte{0, 0, 0, 1, 0, 0, 1, 0}), // it says that it is longer
		message(0x20008086, 1, nil),
		event("mica-i-12", "SHUTDOWN", `{"guest":true,"reason":"guest-shutdown"}`),
		event("mica-i-1", "SHUTDOWN", `{"guest":false,"reason":"host-signal"}`),
	)
	want := []qemuEvent{{"mica-i-1", "POWERDOWN", false}, {"mica-i-12", "SHUTDOWN", true}, {"mica-i-1", "SHUTDOWN", false}}
	for size := 1; size <= len(stream); size++ {
		var e eventParser
		var got []qemuEvent
		for part := range slices.Chunk(stream, size) {
			e.read(part, func(e qemuEvent) { got = append(got, e) })
		}
		if !slices.Equal(got, want) {
			t.Fatalf("in pieces of %d bytes: %v, want %v", size, got, want)
		}
	}
}
