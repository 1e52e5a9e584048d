package cli

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/micacloud/mica/controlplane/client/operator"
)

// A Restriction says why a command does not work from every machine. Only one of its reasons is set, as a clause that
// follows "because".
type Restriction struct {
	// Local is the reason of a command that acts on this machine.
	Local string
	// Socket is the reason of a command that only root on a server may run.
	Socket string
	// Linux is the reason of a command that works with a profile, but not on macOS and Windows.
	Linux string

	// With limits Socket to command lines that have a flag, such as "--to", or an argument, such as "PLACE".
	With string
}

const (
	// RestrictionKey is the annotation with the sentence about a command's restriction.
	RestrictionKey = "restriction"
	// hereKey marks a command whose requests go to the server on this machine, even if the user has a profile.
	hereKey = "here"
)

// String returns a sentence for the help and for refusals, without its period.
func (r Restriction) String() string {
	switch {
	case r.Local != "":
		return "This command cannot use a profile, because " + r.Local
	case r.Linux != "":
		return "This command needs Linux, because " + r.Linux
	}
	subject := Either(r.With == "", "This command", "With "+r.With+", this command")
	return subject + " needs root on a server and cannot use a profile, because " + r.Socket
}

// Error implements error.
func (r Restriction) Error() string { return strings.ToLower(r.String()[:1]) + r.String()[1:] }

// Apply makes a command show the restriction in its help, and refuse what the restriction excludes.
func (r Restriction) Apply(c *cobra.Command) {
	annotate(c, RestrictionKey, r.String()+".")
	if r.Socket != "" {
		run := c.RunE
		c.RunE = func(cmd *cobra.Command, args []string) error { return r.runOnServer(cmd, args, run) }
	}
	if r.Linux != "" || r.With != "" {
		WithProfile(c)
		return
	}

	annotate(c, hereKey, "true")
	c.SetFlagErrorFunc(func(_ *cobra.Command, err error) error {
		unknown, ok := errors.AsType[*pflag.NotExistError](err)
		if ok && (unknown.GetSpecifiedName() == "profile" || unknown.GetSpecifiedName() == "endpoint-url") {
			return r
		}
		return err
	})
}

func (r Restriction) runOnServer(cmd *cobra.Command, args []string, run func(*cobra.Command, []string) error) error {
	flag, isFlag := strings.CutPrefix(r.With, "--")
	if r.With != "" && !Either(isFlag, cmd.Flags().Changed(flag), len(args) > 0) {
		return run(cmd, args)
	}
	here, err := FindServer(cmd)
	if errors.Is(err, operator.ErrOnlyClient) || (err == nil && !UsesSocket(cmd)) {
		return r
	}

	if err = run(cmd, args); operator.IsNoServer(err) && here != nil && !here.Expected {
		return fmt.Errorf("%v.\nOn this machine: %w", r, err)
	}
	return err
}
