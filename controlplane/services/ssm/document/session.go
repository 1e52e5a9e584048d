package document

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"time"

	"github.com/micacloud/mica/internal/base/lazy"
)

// The types of session, as documents and the plugin name them.
const (
	SessionShell   = "Standard_Stream"
	SessionCommand = "InteractiveCommands"
	SessionPort    = "Port"
)

// Session is a Session document with its parameters filled in. Sessions store it as JSON.
type Session struct {
	Type          string
	Idle, Longest time.Duration // a Longest of zero is no limit

	User    string // empty is ssm-user
	Profile string // is typed into the shell at its start
	Command string // replaces the shell

	Host            string
	Port, LocalPort int
	Listens         bool // the plugin listens on LocalPort, instead of using its standard input and output
}

type sessionInputs struct {
	RunAsEnabled, RunAsDefaultUser         scalar
	IdleSessionTimeout, MaxSessionDuration scalar
	ShellProfile                           struct{ Linux, Windows scalar }

	// The first three must be empty, which leaves the others without meaning.
	S3BucketName, CloudWatchLogGroupName, KMSKeyID          scalar
	S3KeyPrefix, S3EncryptionEnabled                        scalar
	CloudWatchEncryptionEnabled, CloudWatchStreamingEnabled scalar
}

type sessionProperties struct {
	Type, Host, PortNumber, LocalPortNumber scalar
	Linux, Windows, MacOS                   struct{ Commands, RunAsElevated scalar }
}

var (
	userName = lazy.Regexp(`^\w[\w@.-]{0,63}$`)
	hostName = lazy.Regexp(`^[\w.:-]{1,253}$`)
)

func (d *Document) checkSession() error {
	switch in := d.Inputs; {
	case d.SchemaVersion != "1.0" || len(d.MainSteps)+len(d.RuntimeConfig) > 0:
		return errors.New("a Session document must have schemaVersion 1.0, and no steps")
	case d.SessionType != SessionShell && d.SessionType != SessionCommand && d.SessionType != SessionPort:
		return fmt.Errorf("the sessionType %q is not supported; use %s, %s or %s", d.SessionType, SessionShell, SessionCommand, SessionPort)
	case in.S3BucketName != "" || in.CloudWatchLogGroupName != "":
		return errors.New("s3BucketName and cloudWatchLogGroupName are not supported, because Mica does not record sessions")
	case in.KMSKeyID != "":
		return errors.New("kmsKeyId is not supported; sessions are encrypted only by TLS")
	case d.SessionType != SessionCommand && d.Properties.Linux.Commands != "":
		return fmt.Errorf("commands need the sessionType %s", SessionCommand)
	}
	return nil
}

// Session returns the settings of a Session document for some parameter values. It passes on the errors of lookup.
func (d *Document) Session(given Given, lookup Lookup) (Session, error) {
	f, in, p := d.fill(given, lookup), d.Inputs, d.Properties
	s := Session{
		Type:    d.SessionType,
		Idle:    time.Duration(f.number("idleSessionTimeout", in.IdleSessionTimeout, 20, 60)) * time.Minute,
		Longest: time.Duration(f.number("maxSessionDuration", in.MaxSessionDuration, 0, 1440)) * time.Minute,
	}
	if f.boolean("runAsEnabled", in.RunAsEnabled) {
		if s.User = f.text(in.RunAsDefaultUser); !userName.MatchString(s.User) {
			f.fail("runAsDefaultUser must be the name of a user in the guest")
		}
	}
	switch s.Type {
	case SessionShell:
		s.Profile = f.text(in.ShellProfile.Linux)
	case SessionCommand:
		if s.Command = f.text(p.Linux.Commands); s.Command == "" {
			f.fail("the command for Linux is empty")
		}
		if f.boolean("runAsElevated", p.Linux.RunAsElevated) {
			s.User = "root"
		}
	case SessionPort:
		s.Host, s.Port = cmp.Or(f.text(p.Host), "localhost"), f.number("portNumber", p.PortNumber, 0, math.MaxUint16)
		if s.Port == 0 || !hostName.MatchString(s.Host) {
			f.fail("a forwarded port needs a portNumber, and its host must be a name or an IP address")
		}
		if f.text(p.LocalPortNumber) != "0" {
			s.LocalPort = f.number("localPortNumber", p.LocalPortNumber, 0, math.MaxUint16)
		}
		s.Listens = f.choice("type", p.Type, "LocalPortForwarding") != ""
	}
	return s, f.err
}
