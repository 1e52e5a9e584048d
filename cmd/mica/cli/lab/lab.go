// Package lab has the commands that run a cluster on one machine. The lab itself is in deploy/lab.
package lab

import (
	"errors"
	"fmt"
	"io"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/deploy/lab"
)

// Command returns `mica lab`.
func Command() *cobra.Command {
	c := &cobra.Command{
		Use: "lab", Short: "Run a cluster on this machine for learning and testing",
		Long: "Run a whole cluster on this machine. Each node has its own namespaces, init process and disk. Hosts run their\n" +
			"own libvirtd and real guests, and a virtual switch connects the nodes. You can inject faults and then undo\n" +
			"them.\n\n" +
			"The nodes are s1, s2, ... (servers), h1, h2, ... (hosts), switch, and machine (this machine).",
	}
	c.PersistentFlags().String("lab-dir", "/var/lib/mica-lab",
		"`directory` for the lab's state; can also be set with MICA_LAB_DIR")
	c.PersistentFlags().BoolP("verbose", "v", false, "print the commands that change this machine")
	return cli.Group(c, labUp(), labDown(), labStatus(), labShell(), labPartition(), labHeal(), labKill(), labStart(),
		labRestart(),
		labSignal("pause", "Pause processes on a node", (*lab.Lab).Pause),
		labSignal("resume", "Resume paused processes on a node", (*lab.Lab).Resume), labSlow(), labLink(), labNode())
}

// onLab makes a command run with the lab that the flags name.
func onLab(c *cobra.Command, run func(*cobra.Command, *lab.Lab, []string) error) *cobra.Command {
	c.RunE = func(cmd *cobra.Command, args []string) error {
		dir, log, err := labDir(cmd)
		if err != nil {
			return err
		}
		l, err := lab.Open(dir, log)
		if errors.Is(err, lab.ErrNone) && cmd.Name() == "down" {
			return nil
		} else if err != nil {
			return err
		}
		return run(cmd, l, args)
	}
	return c
}

func labDir(cmd *cobra.Command) (string, io.Writer, error) {
	dir := cli.String(cmd, "lab-dir")
	if own := os.Getenv("MICA_LAB_DIR"); own != "" && !cmd.Flags().Changed("lab-dir") {
		dir = own
	}
	dir, err := filepath.Abs(dir)
	return dir, cli.Either(cli.Bool(cmd, "verbose"), cmd.ErrOrStderr(), nil), err
}

func labUp() *cobra.Command {
	var s lab.Spec
	var network string
	c := &cobra.Command{
		Use: "up", Short: "Create a lab, or power on the nodes of the existing lab", Args: cobra.NoArgs,
		Example: "  mica lab up\n" +
			"  mica lab up --servers 3 --hosts 3 --shared-storage",
		RunE: func(cmd *cobra.Command, _ []string) error {
			dir, log, err := labDir(cmd)
			if err != nil {
				return err
			}
			l, err := lab.Open(dir, log)
			if errors.Is(err, lab.ErrNone) {
				if s.Range, err = netip.ParsePrefix(network); err != nil {
					return err
				}
				if s.Binary, err = os.Executable(); err != nil {
					return err
				}
				if s.Witness && !cmd.Flags().Changed("servers") {
					s.Servers = 1
				}
				l, err = lab.Create(dir, s, log)
			}
			if err != nil {
				return err
			}

			cli.SetActivity("Waiting for the lab's servers and hosts to start")
			if err := l.Up(cmd.Context()); err != nil {
				return err
			}
			return printLab(cmd, l)
		},
	}
	f := c.Flags()
	f.StringVar(&s.Name, "lab-name", "lab",
		"`name` of the lab, 1 to 7 lower-case letters and digits; its link on this machine is micalab_NAME")
	f.IntVar(&s.Hosts, "hosts", 2, "`number` of hosts")
	f.IntVar(&s.Servers, "servers", 3, "`number` of servers")
	f.BoolVar(&s.Witness, "witness", false, "make each host a server too, and the node s1 their witness")
	f.StringVar(&network, "range", "10.213.0.0/23", "IPv4 `network` of the lab, /24 or larger; "+
		"the lower half is for nodes and the upper half for instances' public addresses")
	f.IntVar(&s.DiskMiB, "server-disk", 0,
		"size of each server's own disk in `MiB`; 0 uses a directory on this machine's disk")
	f.StringVar(&s.Region, "region", "eu-central-1", "`region` to serve")
	f.BoolVar(&s.Shared, "shared-storage", false, "let hosts share the directory of images and volumes, "+
		"so that instances of a failed host restart on another host")
	f.DurationVar(&s.Lease, "host-lease", 10*time.Second, "how long a host may be unreachable before it is marked down")
	f.StringVar(&s.Accel, "accel", "", "acceleration `mode` for guests: kvm or tcg (default: detected)")
	f.StringToStringVar(&s.Roots, "host-root", nil,
		"`HOST=DIRECTORY` makes a host run the programs of another root file system, such as a newer Debian; can be repeated")
	f.StringSliceVar(&s.Flags, "server-flag", nil,
		"additional `flag` for the servers, such as --throttle=false; can be repeated")
	return c
}

func labDown() *cobra.Command {
	return onLab(&cobra.Command{
		Use: "down", Short: "Stop the lab and delete all of its data", Args: cobra.NoArgs,
	}, func(cmd *cobra.Command, l *lab.Lab, _ []string) error { return l.Down(cmd.Context()) })
}

func labStatus() *cobra.Command {
	return cli.WithJSON(onLab(&cobra.Command{
		Use: "status", Short: "Show the nodes, their processes and the network partitions", Args: cobra.NoArgs,
	}, func(cmd *cobra.Command, l *lab.Lab, _ []string) error { return printLab(cmd, l) }))
}

func printLab(cmd *cobra.Command, l *lab.Lab) error {
	nodes, err := l.Status()
	if err != nil {
		return err
	}
	cuts, err := l.Cuts()
	if err != nil {
		return err
	}
	if cli.WantsJSON(cmd) {
		return cli.PrintJSON(cmd, map[string]any{"Nodes": nodes, "Cuts": cuts})
	}

	header := cli.Row{"node", "address", "init", "units", "guests", "wire"}
	cli.Table(cmd, nodes, header, func(n lab.NodeStatus) cli.Row {
		pid := cli.Either(n.Pid == 0, "off", fmt.Sprint(n.Pid))
		var units, guests []string
		for _, u := range n.Units {
			units = append(units, u.Name+" "+u.What+cli.Either(u.Pid == 0, "", fmt.Sprint(" ", u.Pid)))
		}
		for _, g := range n.Guests {
			guests = append(guests, fmt.Sprintf("%s %d", g.Guest, g.Pid))
		}
		return cli.Row{n.Name, n.Address, pid, strings.Join(units, "\n"), strings.Join(guests, "\n"), n.Slow}
	})
	for _, c := range cuts {
		cli.Printf(cmd, "cut: %s -> %s\n", c.From, c.To)
	}
	return nil
}

func labShell() *cobra.Command {
	return onLab(&cobra.Command{
		Use: "shell NODE [-- COMMAND...]", Short: "Open a shell or run a command on a node",
		Args: cobra.MinimumNArgs(1),
		Example: "  mica lab shell h1\n" +
			"  mica lab shell s1 -- mica cluster status",
	}, func(cmd *cobra.Command, l *lab.Lab, args []string) error {
		argv := args[1:]
		if len(argv) == 0 {
			argv = []string{"bash", "--norc"}
		}
		if argv[0] == "mica" { // use the lab's own binary, wherever it is
			argv[0] = l.Spec.Binary
		}
		here, err := os.Getwd()
		if err != nil {
			return err
		}
		c, err := l.Command(cmd.Context(), args[0], inFolder(here, argv)...)
		if err != nil {
			return err
		}
		path, err := exec.LookPath(c.Path)
		if err != nil {
			return err
		}
		env := append(os.Environ(), `PS1=\h:\w\$ `, "MICA_DATA_DIR="+filepath.Join(l.Dir, args[0], "data"))
		return syscall.Exec(path, c.Args, env)
	})
}

// inFolder wraps a command so that it runs in dir, if dir exists. A process that enters a node starts in /, which would
// change the meaning of relative paths.
func inFolder(dir string, argv []string) []string {
	return append([]string{"sh", "-c", `cd "$0" 2>/dev/null; exec "$@"`, dir}, argv...)
}

func labPartition() *cobra.Command {
	var oneWay bool
	c := onLab(&cobra.Command{
		Use: "partition A[,A...] B[,B...]", Short: "Partition the network between two groups of nodes",
		Args: cobra.ExactArgs(2),
		Long: "Drop all traffic between two groups of nodes. Use the name machine for this machine. `mica lab heal` removes\n" +
			"the partition.",
		Example: "  mica lab partition s1 s2,s3",
	}, func(_ *cobra.Command, l *lab.Lab, args []string) error {
		return l.Partition(strings.Split(args[0], ","), strings.Split(args[1], ","), oneWay)
	})
	c.Flags().BoolVar(&oneWay, "one-way", false, "drop only the traffic from A to B")
	return c
}

func labHeal() *cobra.Command {
	return onLab(&cobra.Command{
		Use: "heal", Short: "Remove all partitions and bandwidth limits", Args: cobra.NoArgs,
	}, func(_ *cobra.Command, l *lab.Lab, _ []string) error { return l.Heal() })
}

func labKill() *cobra.Command {
	var hold bool
	c := onLab(&cobra.Command{
		Use: "kill NODE [UNIT|INSTANCE|qemu|all]", Short: "Kill a process on a node, or power off the node",
		Args: cobra.RangeArgs(1, 2),
		Long: "Send SIGKILL to a unit, an instance, all QEMU processes (qemu) or all processes (all) on a node. Without a\n" +
			"second argument, power off the node. `mica lab status` lists the units.",
		Example: "  mica lab kill h1 qemu",
	}, func(cmd *cobra.Command, l *lab.Lab, args []string) error {
		if len(args) == 1 {
			return l.PowerOff(cmd.Context(), args[0])
		}
		if hold {
			if err := l.Hold(args[0], args[1]); err != nil {
				return err
			}
		}
		return l.Kill(args[0], args[1])
	})
	c.Flags().BoolVar(&hold, "hold", false, "do not restart the unit until you run mica lab start")
	return c
}

func labStart() *cobra.Command {
	return onLab(&cobra.Command{
		Use: "start NODE [UNIT]", Short: "Power on a node and start its held units", Args: cobra.RangeArgs(1, 2),
		Example: "  mica lab start h1",
	}, func(cmd *cobra.Command, l *lab.Lab, args []string) error {
		if err := l.Release(args[0], strings.Join(args[1:], "")); err != nil {
			return err
		}
		return l.PowerOn(cmd.Context(), args[0])
	})
}

func labRestart() *cobra.Command {
	return onLab(&cobra.Command{
		Use: "restart NODE UNIT", Short: "Restart a unit gracefully, as an upgrade does", Args: cobra.ExactArgs(2),
		Example: "  mica lab restart h1 agent",
	}, func(cmd *cobra.Command, l *lab.Lab, args []string) error {
		return l.Restart(cmd.Context(), args[0], args[1])
	})
}

func labSignal(name, short string, do func(*lab.Lab, string, string) error) *cobra.Command {
	return onLab(&cobra.Command{
		Use: name + " NODE [UNIT|INSTANCE|qemu|all]", Short: short, Args: cobra.RangeArgs(1, 2), Example: "  mica lab " + name + " h1",
	}, func(_ *cobra.Command, l *lab.Lab, args []string) error {
		return do(l, args[0], cli.Either(len(args) == 2, args[len(args)-1], "all"))
	})
}

func labSlow() *cobra.Command {
	return onLab(&cobra.Command{
		Use: "slow NODE RATE|off", Short: "Limit a node's network bandwidth", Args: cobra.ExactArgs(2),
		Example: "  mica lab slow h1 1mbit\n" +
			"  mica lab slow h1 off\n" +
			"  mica lab slow wan 20mbit    # the link to another lab",
	}, func(_ *cobra.Command, l *lab.Lab, args []string) error { return l.Slow(args[0], args[1]) })
}

func labLink() *cobra.Command {
	var cut bool
	c := onLab(&cobra.Command{
		Use: "link [DIRECTORY]", Short: "Connect this lab to another lab through a NAT router", Args: cobra.MaximumNArgs(1),
		Long: "Connect this lab to the lab in another directory, as a home is connected to an office. This lab is behind NAT,\n" +
			"so only its own nodes can open connections. `mica lab slow wan RATE` limits the link.",
		Example: "  mica lab link /var/lib/mica-office\n" +
			"  mica lab link --cut",
	}, func(_ *cobra.Command, l *lab.Lab, args []string) error {
		if cut == (len(args) == 1) {
			return errors.New("specify either the other lab's directory or --cut")
		}
		if cut {
			return l.CutWAN()
		}

		dir, err := filepath.Abs(args[0])
		if err != nil {
			return err
		}
		other, err := lab.Open(dir, l.Log)
		if err != nil {
			return fmt.Errorf("%s: %w", dir, err)
		}
		return l.LinkTo(other)
	})
	c.Flags().BoolVar(&cut, "cut", false, "drop all traffic on the existing link until you run mica lab heal")
	return c
}

func labNode() *cobra.Command {
	var leash bool
	c := &cobra.Command{
		Use: "node DIR", Short: "Run the init process of a node", Hidden: true, Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error { return lab.RunNode(cmd.Context(), args[0], leash) },
	}
	c.Flags().BoolVar(&leash, "leash", false, "exit when the pipe on file descriptor 3 is closed")
	return c
}
