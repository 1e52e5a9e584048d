package instance

import (
	"crypto/rsa"
	"encoding/base64"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/crypto/ssh"
	"golang.org/x/term"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/deploy"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/crypto/pasted"
)

func passwordCommand() *cobra.Command {
	var keyFile string
	var wait, script bool
	c := &cobra.Command{
		Use: "password NAME|ID", Short: "Show the Administrator password of a Windows instance",
		Long: "Get the encrypted password that a Windows instance printed on its console, and decrypt it on this machine with\n" +
			"the private key of the instance's key pair.\n\n" +
			"The image must contain a program that sets and prints the password. --script prints such a PowerShell script.",
		Example: "  mica password desktop -i my-key.pem\n" +
			"  mica password --script > Set-MicaPassword.ps1",
		Args: func(cmd *cobra.Command, args []string) error {
			if script {
				return cobra.NoArgs(cmd, args)
			}
			return cobra.ExactArgs(1)(cmd, args)
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			if script {
				_, err := fmt.Fprint(cmd.OutOrStdout(), deploy.PasswordScript)
				return err
			}
			return showPassword(cmd, args[0], keyFile, wait)
		},
	}
	c.Flags().StringVarP(&keyFile, "identity", "i", "", "private key `file` (default: the key that mica launch used)")
	c.Flags().BoolVar(&wait, "wait", false, "wait until the instance has printed a password")
	c.Flags().BoolVar(&script, "script", false, "print the PowerShell script for Windows images instead")
	return cli.WithProfile(c)
}

func showPassword(cmd *cobra.Command, name, keyFile string, wait bool) error {
	c, err := cli.NewAPI(cmd)
	if err != nil {
		return err
	}
	i, err := c.FindInstance(cmd.Context(), name)
	switch {
	case err != nil:
		return err
	case ptr.Val(i.Platform) != model.PlatformWindows:
		return fmt.Errorf("%s is not a Windows instance; log in with `mica ssh`", client.Label(i))
	case ptr.Val(i.KeyName) == "":
		return fmt.Errorf("%s was launched without a key pair, so it has the password of its image", client.Label(i))
	case keyFile == "":
		if keyFile = identityFor(ptr.Val(i.KeyName)); keyFile == "" {
			return fmt.Errorf("specify the private key of the key pair %s with -i", cli.Printable(*i.KeyName))
		}
	}
	key, err := readRSAKey(cmd, keyFile)
	if err != nil {
		return err
	}
	data, err := passwordData(cmd, c, i, wait)
	if err != nil {
		return err
	}
	password, err := decryptPassword(key, data)
	if err != nil {
		return fmt.Errorf("%s cannot decrypt the password; specify the private key of the key pair %s with -i",
			keyFile, cli.Printable(*i.KeyName))
	}
	cli.Println(cmd, cli.Printable(password))
	return nil
}

// passwordData returns an instance's encrypted password. With wait, it polls for as long as the instance runs.
func passwordData(cmd *cobra.Command, c *cli.API, i *gen.Instance, wait bool) (string, error) {
	for ctx := cmd.Context(); ; {
		out, err := client.Do(ctx, c.Client, &gen.GetPasswordDataRequest{InstanceId: i.InstanceId})
		switch data := ptr.Val(out.PasswordData); {
		case err != nil || data != "":
			return data, err
		case client.State(i) != "pending" && client.State(i) != "running":
			return "", fmt.Errorf("%s is %s and has not printed a password", client.Label(i), client.State(i))
		case !wait:
			return "", fmt.Errorf("%s has not printed a password yet; "+
				"add --wait, or check that its image runs the script from `mica password --script`", client.Label(i))
		}

		cli.SetActivity("Waiting for %s to print its password", client.Label(i))
		if !backoff.Sleep(ctx, 2*time.Second) {
			return "", ctx.Err()
		}
		if i, err = c.FindInstance(ctx, *i.InstanceId); err != nil {
			return "", err
		}
	}
}

// readRSAKey reads a private key in PEM or OpenSSH's format. It asks for a passphrase on the terminal.
func readRSAKey(cmd *cobra.Command, file string) (*rsa.PrivateKey, error) {
	data, err := os.ReadFile(file)
	if err != nil {
		return nil, fmt.Errorf("read the private key: %w", err)
	}
	text := []byte(pasted.Text(data))
	key, err := ssh.ParseRawPrivateKey(text)
	if _, locked := errors.AsType[*ssh.PassphraseMissingError](err); locked && cli.OnTerminal() {
		cmd.PrintErrf("Passphrase for %s: ", file)
		var passphrase []byte
		passphrase, err = term.ReadPassword(int(os.Stdin.Fd()))
		fmt.Fprintln(cmd.ErrOrStderr())
		if err == nil {
			key, err = ssh.ParseRawPrivateKeyWithPassphrase(text, passphrase)
		}
	}
	if err != nil {
		return nil, fmt.Errorf("cannot read a private key from %s: %w", file, err)
	}
	if key, ok := key.(*rsa.PrivateKey); ok {
		return key, nil
	}
	return nil, fmt.Errorf("%s is not an RSA key, so it is not the key of a Windows instance", file)
}

func decryptPassword(key *rsa.PrivateKey, data string) (string, error) {
	encrypted, err := base64.StdEncoding.DecodeString(strings.TrimSpace(data))
	if err != nil {
		return "", err
	}
	//lint:ignore SA1019 EC2 defines the padding, and nobody else learns whether it was valid
	password, err := rsa.DecryptPKCS1v15(nil, key, encrypted)
	return string(password), err
}

// prepareWindows gives the launch of a Windows image an RSA key, which can encrypt the password. It opens no port
// unless the user lists it, because Remote Desktop accepts passwords.
func (l *launch) prepareWindows() (err error) {
	if ptr.Val(l.image.Platform) != model.PlatformWindows || l.key == nil { // --lan-only launches without a key
		return nil
	}
	if !l.cmd.Flags().Changed("open") {
		l.ports = nil
	}
	if l.key.public.Type() == ssh.KeyAlgoRSA {
		return nil
	}
	if l.cmd.Flags().Changed("ssh-key") {
		return fmt.Errorf("%s is not an RSA key, which Windows needs to encrypt its password; "+
			"pass an RSA key to --ssh-key, or omit the flag", l.key.file)
	}
	l.key, err = defaultKey(l.cmd, "Windows needs an RSA key to encrypt its password", rsaKeyFile)
	return err
}

// reportWindows says how to log in to a Windows instance.
func (l *launch) reportWindows(i *gen.Instance) {
	command := l.loginCommand(identityFor(ptr.Val(i.KeyName)) == "", "password", l.name, "--wait")
	cli.Printf(l.cmd, "Open its screen in the web console, or open port 3389 for Remote Desktop.\n"+
		"If the image sets a new Administrator password, get it with:\n  %s\n", command)
}
