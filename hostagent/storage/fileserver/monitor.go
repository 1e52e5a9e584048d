package fileserver

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net"
	"slices"
	"time"

	"github.com/micacloud/mica/internal/base/backoff"
)

// object is an argument of a QMP command.
type object = map[string]any

// monitor is a QMP connection. After the first error, it ignores commands.
type monitor struct {
	conn net.Conn
	in   *json.Decoder
	err  error
}

// withMonitor connects to the QEMU of a volume's server, and returns the first error of fn's commands.
func (s Servers) withMonitor(ctx context.Context, volume string, fn func(*monitor)) error {
	// A server that has just started needs a moment.
	starting, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	c, err := s.daemon(volume).Dial(monitorSocket)
	for err != nil && s.Runs(volume) && backoff.Sleep(starting, tick) {
		c, err = s.daemon(volume).Dial(monitorSocket)
	}
	if err != nil {
		return fmt.Errorf("the file server has not opened its volume: %w", err)
	}
	defer c.Close()
	defer context.AfterFunc(ctx, func() { _ = c.Close() })()
	_ = c.SetDeadline(time.Now().Add(time.Minute))

	m := &monitor{conn: c, in: json.NewDecoder(c)}
	m.run("qmp_capabilities", object{})
	fn(m)
	return m.err
}

func (m *monitor) run(command string, arguments object) json.RawMessage {
	if m.err == nil {
		m.err = json.NewEncoder(m.conn).Encode(object{"execute": command, "arguments": arguments})
	}

	for m.err == nil { // the greeting and events have neither member
		var reply struct {
			Return json.RawMessage
			Error  *struct{ Desc string }
		}
		m.err = m.in.Decode(&reply)
		if reply.Error != nil {
			m.err = fmt.Errorf("%s: %s", command, reply.Error.Desc)
		} else if reply.Return != nil {
			return reply.Return
		}
	}
	return nil
}

// has reports whether a query lists a job, an export, a node or a bitmap with a name.
func (m *monitor) has(query, name string) bool { return slices.Contains(m.names(query), name) }

func (m *monitor) names(query string) (names []string) {
	var list []struct {
		ID      string
		Node    string                  `json:"node-name"`
		Bitmaps []struct{ Name string } `json:"dirty-bitmaps"`
	}
	reply := m.run(query, object{})
	if m.err == nil {
		m.err = json.Unmarshal(reply, &list)
	}

	for _, item := range list {
		names = append(names, cmp.Or(item.ID, item.Node))
		for _, bitmap := range item.Bitmaps {
			names = append(names, bitmap.Name)
		}
	}
	return names
}

// remove runs a command if a query lists a name, and waits until it no longer does.
func (m *monitor) remove(query, name, command string, arguments object) {
	if m.has(query, name) {
		m.run(command, arguments)
	}
	for m.has(query, name) {
		time.Sleep(10 * time.Millisecond)
	}
}
