// Package support has `mica support-bundle`, which collects what a bug report needs.
//
// The bundle must have no secrets, so every part is chosen from an allow-list: named files of /proc and /sys, named settings,
// named keys of log records, and named views of the cluster. Mica's state, key files, environment and guests' consoles are
// never read. Only error messages are free text, and scrub.go removes from them whatever could be a secret.
package support

import (
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/settings"
)

// packagedConfig is the file that the package's service reads.
const packagedConfig = "/etc/mica/mica.yaml"

// Command returns `mica support-bundle`.
func Command() *cobra.Command {
	c := &cobra.Command{
		Use: "support-bundle [FILE]", Short: "Collect what a bug report needs, without secrets", Args: cobra.MaximumNArgs(1),
		Long: "Write an archive with doctor's results, versions, the processor, network cards and file systems, the kernel's denials and\n" +
			"errors, recent logs, settings and the cluster's status. Run it as root on each machine that is involved. It also works\n" +
			"while Mica is stopped. Nothing is uploaded.\n\n" +
			"The archive has no keys, passwords, tokens or user data. It does have host names, addresses, paths and resource IDs.\n\n" +
			"Without --config and --data-dir, the command reads " + packagedConfig + " if that file exists.",
		Example: "  mica support-bundle\n" +
			"  mica support-bundle report.tar.gz --log /var/lib/mica-demo/mica.log",
		RunE: func(cmd *cobra.Command, args []string) error {
			now := time.Now()
			file := "mica-support-" + now.UTC().Format("20060102T150405Z") + ".tar.gz"
			if len(args) > 0 {
				file = args[0]
			}
			return write(cmd, file, now)
		},
	}

	settings.UpFlags(c.Flags())
	c.Flags().String("log", "", "`file` with Mica's log, if Mica does not run under systemd")
	return c
}

func write(cmd *cobra.Command, file string, now time.Time) error {
	b := &bundle{created: now}

	// Collecting takes a while, so the usual mistakes are found first.
	if _, err := os.Lstat(file); err == nil {
		return fmt.Errorf("%s exists already; remove it, or name another file", file)
	}
	if _, err := os.Stat(filepath.Dir(file)); err != nil {
		return fmt.Errorf("cannot write %s: %w", file, err)
	}

	cfg, err := loadSettings(cmd, b)
	if err != nil {
		return err
	}
	collect(cmd, b, cfg)

	archive, err := b.archive()
	if err != nil {
		return err
	}
	if err := cli.WriteNewFile(file, archive, cli.SudoUser()); err != nil {
		return err
	}

	for _, gap := range b.gaps {
		cmd.PrintErrln("Not included: " + gap)
	}
	cli.Printf(cmd, "Wrote %s. It has host names and addresses, so read it before you publish it.\n", file)
	return nil
}

// loadSettings returns the machine's settings. A file that is invalid may be the reason for the bug report, so that is only
// noted in the bundle.
func loadSettings(cmd *cobra.Command, b *bundle) (*settings.Config, error) {
	flags := cmd.Flags()

	chosen := flags.Changed("config") || flags.Changed("data-dir") || os.Getenv("MICA_CONFIG")+os.Getenv("MICA_DATA_DIR") != ""
	if _, err := os.Stat(packagedConfig); err == nil && !chosen {
		if err := flags.Set("config", packagedConfig); err != nil {
			return nil, err
		}
	}

	cfg, err := settings.Load(flags)
	if err == nil {
		return cfg, nil
	}
	b.missing("the settings file", err)

	if err := flags.Set("config", ""); err != nil {
		return nil, err
	}
	if cfg, err = settings.Load(flags); err != nil {
		return nil, fmt.Errorf("read the settings: %w", err)
	}
	return cfg, nil
}
