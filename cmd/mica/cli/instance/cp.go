package instance

import (
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
)

func cpCommand() *cobra.Command {
	var o sshOptions
	c := &cobra.Command{
		Use: "cp SOURCE... DESTINATION", Short: "Copy files to or from an instance", Args: cobra.MinimumNArgs(2),
		Long: "Copy files with scp, by the same route and with the same keys as `mica ssh`. Write a path in the guest as\n" +
			"INSTANCE:PATH. Write a local name that contains a colon as ./NAME.",
		Example: "  mica cp index.html web:/tmp/\n" +
			"  mica cp -r web:/var/log/nginx .",
		RunE: func(cmd *cobra.Command, args []string) error { return copyFiles(cmd, o, args) },
	}
	o.addLoginFlags(c)
	o.addRouteFlags(c)
	c.Flags().BoolP("recursive", "r", false, "copy directories with their contents")
	return cli.WithProfile(c)
}

// splitRemote splits INSTANCE:PATH. As for scp, a slash before the colon or a Windows drive makes a path local.
func splitRemote(arg string) (instance, path string) {
	instance, path, found := strings.Cut(arg, ":")
	if !found || instance == "" || strings.ContainsAny(instance, `/\`) || filepath.VolumeName(arg) != "" {
		return "", arg
	}
	return instance, path
}

// instanceOfCopy returns the instance on one side of a copy.
func instanceOfCopy(args []string) (string, error) {
	instances := cli.Map(args, func(arg string) string {
		instance, _ := splitRemote(arg)
		return instance
	})
	sources, destination := slices.Compact(instances[:len(args)-1]), instances[len(args)-1]

	if len(sources) > 1 || (sources[0] == "") == (destination == "") {
		return "", errors.New("either all sources or the destination must be in one instance, written as INSTANCE:PATH")
	}
	return sources[0] + destination, nil
}

// copyFiles replaces this process with scp.
func copyFiles(cmd *cobra.Command, o sshOptions, args []string) error {
	name, err := instanceOfCopy(args)
	if err != nil {
		return err
	}
	if _, err := exec.LookPath("scp"); err != nil {
		return fmt.Errorf("%w: install openssh-client", err)
	}

	t, err := findSSHTarget(cmd, name, o.tunnel)
	if err != nil {
		return err
	}
	ssh, err := t.prepare(cmd, o)
	if err != nil {
		return err
	}
	if o.wait > 0 && time.Since(t.started) < bootTime {
		if err := awaitSSH(cmd, t, ssh, o.wait); err != nil {
			return err
		}
	}

	argv := scpCommand(ssh, t.address, cli.Bool(cmd, "recursive"), args)
	program, err := exec.LookPath(argv[0])
	if err != nil {
		return fmt.Errorf("%w: install iproute2", err)
	}
	return replaceProcess(program, argv)
}

// scpCommand turns a result of sshTarget.command into scp's command line. scp has the same options, except for -l.
func scpCommand(ssh []string, address string, recursive bool, args []string) []string {
	at := slices.Index(ssh, "-l")
	argv := slices.Concat(ssh[:at-1], []string{"scp", "-o", `User="` + ssh[at+1] + `"`}, ssh[at+2:])
	if recursive {
		argv = append(argv, "-r")
	}
	if strings.Contains(address, ":") {
		address = "[" + address + "]"
	}

	argv = append(argv, "--")
	for _, arg := range args {
		if instance, path := splitRemote(arg); instance != "" {
			arg = address + ":" + path
		}
		argv = append(argv, arg)
	}
	return argv
}
