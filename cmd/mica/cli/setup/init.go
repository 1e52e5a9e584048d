package setup

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"golang.org/x/term"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/daemon"
	"github.com/micacloud/mica/cmd/mica/settings"
)

// initSettings are the settings that `mica init` accepts as flags, besides data-dir.
var initSettings = []string{
	"listen", "server-name", "tls-cert", "tls-key", "tls-ca", "acme-name", "acme-directory", "acme-email", "acme-ca",
	"acme-accept-terms",
	"public-url", "trusted-proxy", "public-pool", "public-pool-on-lan", "cluster-listen",
	"region", "zones", "account-id",
}

func initCommand() *cobra.Command {
	c := &cobra.Command{
		Use: "init", Short: "Ask a few questions and write this host's settings", Args: cobra.NoArgs,
		Long: "Ask how this host is reached, which certificate it uses, and where it keeps its data. Then check the answers and\n" +
			"write them to the file that --config names (default: " + packageConfig + "). Other settings and comments in the\n" +
			"file are kept. A flag answers its question, and --yes skips all questions.\n\n" +
			"With --join and --token, the command instead makes the service a host of an existing cloud. With a server\n" +
			"token, add --server to make it a server too, or --witness to make it only a voter.\n\n" +
			"The same command brings back a machine whose server or host was removed. It keeps its disks and buckets.",
		Example: "  mica init\n" +
			"  mica init --yes --listen 0.0.0.0:8443 --server-name cloud.example.org --start\n" +
			"  mica init --start --join https://10.0.0.1:7443 --token @token.txt\n" +
			"  mica init --start --join https://10.0.0.1:7443 --token @token.txt --witness",
		RunE: func(cmd *cobra.Command, _ []string) error { return runInit(cmd) },
	}
	up := pflag.NewFlagSet("", pflag.ContinueOnError)
	settings.UpFlags(up)
	for _, name := range initSettings {
		c.Flags().AddFlag(up.Lookup(name))
	}
	c.Flags().Bool("yes", false, "ask no questions, and change only the settings that are given as flags")
	c.Flags().Bool("start", false, "enable and restart the systemd service afterwards; instances keep running")
	c.Flags().StringSlice("join", nil, "`URLs` of servers of the cloud that this machine joins")
	c.Flags().String("token", "", "join `token` from mica token create, or @FILE to read it from a file")
	c.Flags().Bool("server", false, "join as both a server and a host; requires a server token")
	c.Flags().Bool("witness", false, "join as a witness, which votes but runs no instances; requires a server token")
	c.MarkFlagsMutuallyExclusive("server", "witness")
	c.Flags().String("unit-dir", "/etc/systemd/system", "`directory` of systemd's local units")
	_ = c.Flags().MarkHidden("unit-dir")
	return c
}

// setup is one run of `mica init`.
type setup struct {
	cmd      *cobra.Command
	path     string
	file     *settings.File   // with the answers so far
	cfg      *settings.Config // loaded from file
	before   *settings.Config
	answers  *bufio.Reader
	terminal bool
}

func runInit(cmd *cobra.Command) error {
	s, err := newSetup(cmd)
	if err != nil {
		return err
	}
	if cmd.Flags().Changed("join") || cmd.Flags().Changed("token") {
		return s.joinCloud()
	}
	if cli.Bool(cmd, "server") || cli.Bool(cmd, "witness") {
		return errors.New("--server and --witness require --join and --token; " +
			"run `mica token create --role server` on a server of the cluster")
	}

	given := flagSettings(cmd.Flags())
	unattended := cli.Bool(cmd, "yes")
	if len(given) > 0 || unattended {
		err = s.apply(given)
	}
	if err == nil && !unattended {
		err = s.interview()
	}
	if err == nil {
		err = s.apply(nil)
	}
	if err != nil {
		return fmt.Errorf("%w\nNothing was written", err)
	}
	if err := s.save(); err != nil {
		return err
	}
	return s.finish("up", !unattended)
}

func newSetup(cmd *cobra.Command) (*setup, error) {
	given := cli.String(cmd, "config")
	path, err := filepath.Abs(cmp.Or(given, packageConfig))
	if err != nil {
		return nil, err
	}
	s := &setup{cmd: cmd, path: path, answers: bufio.NewReader(cmd.InOrStdin())}
	if in, ok := cmd.InOrStdin().(*os.File); ok {
		s.terminal = term.IsTerminal(int(in.Fd()))
	}
	if s.file, err = settings.OpenFile(path); err != nil {
		return nil, err
	}
	s.cfg, err = s.file.Load(nil) // the answers may correct an invalid setting
	s.before = s.cfg
	return s, err
}

// flagSettings returns the settings that were given as flags.
func flagSettings(flags *pflag.FlagSet) map[string]any {
	values := map[string]any{}
	flags.Visit(func(f *pflag.Flag) {
		if !slices.Contains(initSettings, f.Name) &&
			!slices.Contains([]string{"data-dir", "run-dir", "name-prefix"}, f.Name) {
			return
		}
		switch list, isList := f.Value.(pflag.SliceValue); {
		case isList:
			values[f.Name] = list.GetSlice()
		case f.Value.Type() == "bool":
			values[f.Name] = f.Value.String() == "true"
		default:
			values[f.Name] = f.Value.String()
		}
	})
	return values
}

// apply adds settings to the file if `mica up` would accept the result.
func (s *setup) apply(values map[string]any) error {
	for _, name := range []string{"data-dir", "run-dir", "tls-cert", "tls-key", "tls-ca", "acme-ca"} {
		if path, _ := values[name].(string); path != "" {
			values[name] = absolutePath(path) // the service has another working directory
		}
	}
	file, err := s.file.With(values)
	if err != nil {
		return err
	}

	defer cli.BeginActivity("Checking the settings")()
	cfg, err := file.Load(daemon.Validate)
	if err != nil {
		return err
	}
	if s.before.HasCloud() && (cfg.DataDir != absolutePath(s.before.DataDir) || cfg.PublicPool != s.before.PublicPool) {
		return errors.New("this host already has a cloud in " + s.before.DataDir +
			", so data-dir and public-pool cannot change")
	}
	for _, name := range []string{"region", "zones", "account-id"} {
		if values[name] != nil && s.before.HasCloud() {
			return fmt.Errorf("this host already has a cloud, so --%s does not apply; to add a region or a zone, edit %s", name, s.path)
		}
	}
	// A plain restart would lower the MTU of running guests' links. A machine that rejoins has had the port, perhaps as a flag.
	if s.before.HasCloud() && s.before.ClusterListen == "" && cfg.ClusterListen != "" && values["join"] == nil {
		return errors.New("this host already has a cloud; to open its cluster port without disturbing instances, " +
			"run: mica token create --role agent --cluster-listen ADDRESS")
	}
	s.file, s.cfg = file, cfg
	return nil
}

// absolutePath also expands ~, which no shell has done for a typed answer.
func absolutePath(path string) string {
	if home, err := os.UserHomeDir(); err == nil && strings.HasPrefix(path, "~/") {
		return filepath.Join(home, path[2:])
	}
	absolute, _ := filepath.Abs(path)
	return cmp.Or(absolute, path)
}

func (s *setup) save() error {
	if !s.file.Changed() {
		s.say("%s is unchanged.", s.path)
		return nil
	}
	if err := s.file.Save(); errors.Is(err, os.ErrPermission) {
		return fmt.Errorf("%w; run the command as root", err)
	} else if err != nil {
		return err
	}
	s.say("Wrote %s.", s.path)
	return nil
}

func (s *setup) say(format string, args ...any) {
	cli.Printf(s.cmd, format+"\n", args...)
}
