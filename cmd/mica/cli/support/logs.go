package support

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/base/lazy"
)

const (
	mostLines = 20_000
	mostBytes = 16 << 20 // that are read from the end of a file

	mostGuests     = 20
	mostGuestLines = 30
)

// addLogs adds Mica's and libvirt's logs. logFile takes the place of Mica's journal.
func addLogs(ctx context.Context, b *bundle, logFile string, since time.Time) {
	var text string
	var err error
	if logFile != "" {
		text, err = tail(os.DirFS(path.Dir(logFile)), path.Base(logFile))
	} else {
		text, err = journal(ctx, since, "mica", "mica-guardian")
	}

	switch {
	case err != nil:
		b.missing("Mica's log", err)
	case text == "":
		b.gaps = append(b.gaps, "Mica's log: it is empty; if Mica does not run under systemd, name its log file with --log")
	default:
		b.add("logs/mica.log", filterLines(text, filterRecord))
	}

	if text, err := journal(ctx, since, "libvirtd", "virtqemud"); err != nil {
		b.missing("libvirt's log", err)
	} else if text != "" {
		b.add("logs/libvirt.log", filterLines(text, filterLibvirt))
	}
}

// journal returns the messages of some units. Each begins with its time, and with a prefix such as "host mica[12]:".
func journal(ctx context.Context, since time.Time, units ...string) (string, error) {
	args := []string{"--quiet", "--no-pager", "--utc", "--output=short-iso", "--lines=" + strconv.Itoa(mostLines), fmt.Sprint("--since=@", since.Unix())}
	for _, unit := range units {
		args = append(args, "--unit="+unit+".service")
	}
	return output(ctx, "journalctl", args...)
}

// tail returns the last whole lines of a file.
func tail(dir fs.FS, name string) (string, error) {
	f, err := dir.Open(name)
	if err != nil {
		return "", err
	}
	defer f.Close()

	// A small file is read from its start.
	seeker, canSeek := f.(io.Seeker)
	cut := false
	if canSeek {
		_, err := seeker.Seek(-mostBytes, io.SeekEnd)
		cut = err == nil
	}

	data, err := io.ReadAll(io.LimitReader(f, mostBytes))
	text := string(data)
	if cut {
		_, text, _ = strings.Cut(text, "\n")
	}
	return text, err
}

var journalPrefix = lazy.Regexp(`^\d{4}-\S+ \S+ [\w.-]+\[\d+\]: `)

func filterLines(text string, filter func(string) string) string {
	var out strings.Builder
	for _, line := range last(strings.Split(strings.TrimSpace(text), "\n"), mostLines) {
		prefix := journalPrefix().FindString(line)
		out.WriteString(prefix + filter(line[len(prefix):]) + "\n")
	}
	return out.String()
}

// At its debug level, libvirt logs whole definitions and the commands that run in guests.
var libvirtDetail = lazy.Regexp(`^\s|"execute"|<\w+`)

func filterLibvirt(line string) string {
	if libvirtDetail().MatchString(line) {
		return omitted
	}
	return scrub(line)
}

// The bundle includes the values of these keys of Mica's log records. For other keys, it includes only numbers,
// durations and booleans.
var (
	plainKeys = strings.Fields(`time level msg component boot epoch step state action code loop version accel hypervisor zone host server leader
		instance_id host_id request_id vpc_id volume_id snapshot_id image_id interface_id server_id job_id backup_id cause role`)
	errorKeys  = strings.Fields("err error why reason problem panic stack file")
	plainValue = lazy.Regexp(`^(true|false|-?[\d.]{1,10}|([\d.]+[nµm]?[smh])+)$`)

	textAttribute = lazy.Regexp(`(?:^| )([\w.-]+)=("(?:[^"\\]|\\.)*"|\S*)`)

	// These lines are not log records: Mica's fatal error, systemd's messages, and a panic with its stack.
	lastWords = lazy.Regexp(`^(mica: |mica[\w-]*\.service: |(Start|Stopp)(ing|ed) |Failed to start |panic: |fatal error: )`)
	stackLine = lazy.Regexp(`^(goroutine \d+ |created by |\s+\S+\.go:\d+|[\w./-]+\.[\w.()*\[\]]+\(.*\)$)`)
)

// filterRecord returns a line of Mica's log, in either format, with only the allowed values.
func filterRecord(line string) string {
	attributes := parseRecord(line)
	if attributes == nil {
		if lastWords().MatchString(line) || stackLine().MatchString(line) {
			return scrub(line)
		}
		return omitted
	}

	var out []string
	for _, a := range attributes {
		key, value := a[0], a[1]
		switch {
		case slices.Contains(plainKeys, key), plainValue().MatchString(value):
		case slices.Contains(errorKeys, key):
			value = scrub(value)
		default:
			value = omitted
		}

		if strings.ContainsAny(value, " \"\n=") {
			value = strconv.Quote(value)
		}
		out = append(out, key+"="+value)
	}
	return strings.Join(out, " ")
}

// parseRecord returns the keys and values of a record of log/slog, or nil for another line.
func parseRecord(line string) (attributes [][2]string) {
	var object map[string]any
	if strings.HasPrefix(line, `{"time":`) && json.Unmarshal([]byte(line), &object) == nil {
		for _, key := range slices.Concat([]string{"time", "level", "msg"}, slices.Sorted(maps.Keys(object))) {
			if value, ok := object[key]; ok {
				attributes = append(attributes, [2]string{key, fmt.Sprint(value)})
				delete(object, key)
			}
		}
		return attributes
	}

	if !strings.HasPrefix(line, "time=") {
		return nil
	}
	for _, m := range textAttribute().FindAllStringSubmatch(line, -1) {
		value, err := strconv.Unquote(m[2])
		if err != nil {
			value = m[2]
		}
		attributes = append(attributes, [2]string{m[1], value})
	}
	return attributes
}

// Only QEMU's errors and libvirt's notes begin with a date. The other lines are QEMU's arguments, which include encrypted keys.
var datedLine = lazy.Regexp(`^\d{4}-\d\d-\d\d[ T]`)

// addGuestLogs adds what QEMU said about the guests that started or ended most recently. instances is that directory
// of the data directory, because another cloud can have the same prefix.
func addGuestLogs(b *bundle, root fs.FS, prefix string, instances fs.FS) {
	files, _ := fs.Glob(root, "var/log/libvirt/qemu/"+prefix+"-i-*.log") // an invalid prefix has no guests
	files = slices.DeleteFunc(files, func(name string) bool {
		_, err := fs.Stat(instances, strings.TrimSuffix(strings.TrimPrefix(path.Base(name), prefix+"-"), ".log"))
		return err != nil
	})

	changed := map[string]time.Time{}
	for _, name := range files {
		if info, err := fs.Stat(root, name); err == nil {
			changed[name] = info.ModTime()
		}
	}
	slices.SortFunc(files, func(a, b string) int { return changed[a].Compare(changed[b]) })

	for _, name := range last(files, mostGuests) {
		text, err := tail(root, name)
		if err != nil {
			b.missing(name, err)
			continue
		}

		lines := slices.DeleteFunc(strings.Split(text, "\n"), func(line string) bool { return !datedLine().MatchString(line) })
		b.add("logs/qemu/"+path.Base(name), filterLines(strings.Join(last(lines, mostGuestLines), "\n"), filterLibvirt))
	}
}
