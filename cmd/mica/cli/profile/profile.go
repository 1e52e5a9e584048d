// Package profile has `mica login` and `mica aws-config`, which write a profile for the commands, the AWS CLI and the SDKs.
package profile

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/crypto/pasted"
)

type awsConfigOptions struct {
	profile, dir string
	endpoint     string
	export       bool
	importFrom   string
}

// Commands returns the commands that write and use profiles.
func Commands() []*cobra.Command {
	return []*cobra.Command{loginCommand(), logoutCommand(), credentialsCommand(), awsConfigCommand()}
}

func awsConfigCommand() *cobra.Command {
	var o awsConfigOptions
	c := &cobra.Command{
		Use: "aws-config", Short: "Write a profile for mica, the AWS CLI and SDKs", Args: cobra.NoArgs,
		Long: "Write the endpoint, region, CA bundle and the operator's access key to a profile in the AWS configuration, so\n" +
			"that `aws --profile mica ec2 describe-instances` calls this cloud. Other profiles are not changed.\n\n" +
			"On a person's computer, use `mica login` instead. For a machine that needs the operator's permanent key, run this\n" +
			"command with --export on a server, and pass its output to the command with --import on that machine.",
		Example: "  mica aws-config\n" +
			"  mica aws-config --profile lab --dir ./aws\n" +
			"  ssh root@server mica aws-config --export | mica aws-config --import -",
		RunE: func(cmd *cobra.Command, _ []string) error { return o.run(cmd) },
	}
	c.Flags().StringVar(&o.profile, "profile", "mica", "`name` of the profile")
	c.Flags().StringVar(&o.dir, "dir", "", "`directory` of the AWS configuration (default: ~/.aws)")
	c.Flags().StringVar(&o.endpoint, "endpoint-url", "",
		"`URL` of the API to put into the profile (default: the server's own)")
	c.Flags().BoolVar(&o.export, "export", false,
		"print the profile and the CA certificate for --import, and write nothing")
	c.Flags().StringVar(&o.importFrom, "import", "",
		"write the profile from a `file` that --export printed; - is standard input")
	c.MarkFlagsMutuallyExclusive("export", "import")
	return c
}

func (o awsConfigOptions) run(cmd *cobra.Command) error {
	if o.export {
		return exportProfile(cmd, o.endpoint)
	}
	if o.dir == "" {
		home, err := os.UserHomeDir()
		if err != nil {
			return err
		}
		o.dir = filepath.Join(home, ".aws")
	}

	var a operator.Access
	var err error
	if o.importFrom != "" {
		a, err = o.importAccess(cmd)
	} else {
		a, err = cli.GetHere[operator.Access](cmd, "/v1/access")
	}
	if err != nil {
		return err
	}
	a.Endpoint = cmp.Or(o.endpoint, a.Endpoint)
	if err := writeProfile(o.dir, o.profile, a); err != nil {
		return err
	}
	cmd.PrintErrf("wrote profile %q to %s; try:  aws --profile %s --endpoint-url %s ec2 describe-instances\n(AWS CLI "+
		"2.13 and later do not need --endpoint-url)\n", o.profile, o.dir, o.profile, a.Endpoint)
	cmd.PrintErr(otherBundle(a), otherFile("AWS_CONFIG_FILE", o.dir, "config"), otherFile("AWS_SHARED_CREDENTIALS_FILE", o.dir, "credentials"))
	if o.importFrom != "" {
		cmd.PrintErr(loopbackAdvice(a.Endpoint))
	}
	return nil
}

// otherBundle warns of an environment in which clients do not trust this cloud, whatever their
// profile says.
func otherBundle(a operator.Access) string {
	other := os.Getenv("AWS_CA_BUNDLE")
	if other == "" || a.CABundle == "" || other == a.CABundle {
		return ""
	}
	return fmt.Sprintf("AWS_CA_BUNDLE is set to %s, which overrides the profile's %s; "+
		"unset it, or clients will not trust this cloud\n", other, a.CABundle)
}

// otherFile warns of a variable that makes clients read another file than the one that was written.
func otherFile(variable, dir, name string) string {
	other, written := os.Getenv(variable), filepath.Join(dir, name)
	a, _ := os.Stat(other) // SameFile is false for a missing file
	b, _ := os.Stat(written)
	if other == "" || os.SameFile(a, b) {
		return ""
	}
	return fmt.Sprintf("%s is set to %s; set it to %s, or clients will not find the profile\n", variable, other, written)
}

// writeProfile writes a profile to the config and credentials files. An AWS CLI older than 2.13, such as Debian 12's,
// ignores endpoint_url and needs --endpoint-url.
func writeProfile(dir, profile string, a operator.Access) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	keys := []string{"aws_access_key_id = " + a.AccessKey, "aws_secret_access_key = " + a.SecretKey}
	return errors.Join(
		setSection(filepath.Join(dir, "config"), configSection(profile), settingsOf(a)),
		setSection(filepath.Join(dir, "credentials"), profile, keys),
	)
}

func configSection(profile string) string {
	return cli.Either(profile == "default", profile, "profile "+profile)
}

func settingsOf(a operator.Access) []string {
	lines := []string{"region = " + a.Region, "endpoint_url = " + a.Endpoint, "output = json"}
	if a.CABundle != "" {
		lines = append(lines, "ca_bundle = "+a.CABundle)
	}
	return lines
}

// caPath returns the absolute path of a profile's CA, beside the AWS configuration.
func caPath(dir, profile string) string {
	file := filepath.Join(dir, url.PathEscape(profile)+"-ca.pem")
	absolute, _ := filepath.Abs(file) // it fails only without a working directory
	return cmp.Or(absolute, file)
}

// setSection replaces one section of an INI file and leaves the rest untouched.
func setSection(path, section string, lines []string) error {
	old, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	var out strings.Builder
	skip := false
	for line := range strings.Lines(string(old)) {
		if t := strings.TrimSpace(line); strings.HasPrefix(t, "[") {
			skip = t == "["+section+"]"
		}
		if !skip {
			out.WriteString(line)
		}
	}
	text := strings.TrimRight(out.String(), "\r\n")
	if text != "" {
		text += "\n\n"
	}
	return atomicfile.Write(path, []byte(text+"["+section+"]\n"+strings.Join(lines, "\n")+"\n"), 0o600)
}

// exportedProfile is all that another machine needs to call the API.
type exportedProfile struct {
	operator.Access
	CA string `json:"ca,omitempty"` // PEM; it replaces CABundle, which is a path on the server
}

func exportProfile(cmd *cobra.Command, endpoint string) error {
	a, err := cli.GetHere[operator.Access](cmd, "/v1/access")
	if err != nil {
		return err
	}
	out := exportedProfile{Access: a}
	out.Endpoint = cmp.Or(endpoint, a.Endpoint)
	if a.CABundle != "" {
		pem, err := os.ReadFile(a.CABundle)
		if err != nil {
			return fmt.Errorf("read the CA bundle: %w", err)
		}
		out.CA, out.CABundle = string(pem), ""
	}
	return cli.PrintJSON(cmd, out)
}

// importAccess reads an exported profile, and saves its CA certificate beside the AWS configuration.
func (o awsConfigOptions) importAccess(cmd *cobra.Command) (operator.Access, error) {
	var in exportedProfile
	text, err := cli.ReadInput(cmd, o.importFrom, math.MaxInt64)
	if err != nil {
		return in.Access, err
	}
	err = json.Unmarshal([]byte(pasted.Text(text)), &in)
	a := in.Access
	if err != nil || a.Endpoint == "" || a.Region == "" || a.AccessKey == "" || a.SecretKey == "" ||
		// A line end would add settings to the profile.
		strings.ContainsAny(a.Endpoint+a.Region+a.AccessKey+a.SecretKey, "\r\n") {
		return a, errors.New("the input is not the output of `mica aws-config --export`")
	}
	a.CABundle = ""
	if in.CA == "" {
		return a, nil
	}
	a.CABundle = caPath(o.dir, o.profile)
	if err := os.MkdirAll(o.dir, 0o700); err != nil {
		return a, err
	}
	return a, atomicfile.Write(a.CABundle, []byte(in.CA), 0o644)
}

// loopbackAdvice explains how to reach a server whose endpoint works only on the server itself.
func loopbackAdvice(endpoint string) string {
	u, err := url.Parse(endpoint)
	if err != nil || (u.Hostname() != "localhost" && !net.ParseIP(u.Hostname()).IsLoopback()) {
		return ""
	}
	return fmt.Sprintf("The endpoint is a loopback address. Forward it with `ssh -N -L %s:%s SERVER`, "+
		"or set listen and server-name on the server and import the profile again.\n", u.Port(), u.Host)
}
