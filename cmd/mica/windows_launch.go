package main

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"

	"golang.org/x/crypto/ssh"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/ptr"
)

const platformWindows = model.PlatformWindows

// prepareWindows gives the launch of a Windows image an RSA key, which can encrypt the password. It opens no port unless the
// user lists it, because Remote Desktop accepts passwords.
func (l *launch) prepareWindows() (err error) {
	if ptr.Val(l.image.Platform) != platformWindows || l.key == nil { // --lan-only launches without a key
		return nil
	}
	if !l.cmd.Flags().Changed("open") {
		l.ports = nil
	}
	if l.key.public.Type() == ssh.KeyAlgoRSA {
		return nil
	}
	if l.cmd.Flags().Changed("ssh-key") {
		return fmt.Errorf("%s is not an RSA key, which Windows needs to encrypt its password; pass an RSA key to --ssh-key, or omit the flag", l.key.file)
	}
	dir, err := sshDir()
	if err != nil {
		return err
	}
	file := filepath.Join(dir, rsaKeyFile)
	for _, name := range []string{file + ".pub", file} {
		if l.key, err = readKey(name); !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	if err := createKey(file, sudoUser()); err != nil {
		return fmt.Errorf("create an RSA key: %w", err)
	}
	fmt.Fprintf(l.cmd.ErrOrStderr(), "Windows needs an RSA key to encrypt its password, so %s was created, without a passphrase.\n", file)
	l.key, err = readKey(file)
	return err
}

// reportWindows says how to log in to a Windows instance.
func (l *launch) reportWindows(i *gen.Instance) {
	command := []string{"mica", "password", l.name, "--wait"}
	if identityFor(ptr.Val(i.KeyName)) == "" {
		command = append(command, "-i", l.key.file)
	}
	if sudoUser() != nil {
		command = append([]string{"sudo"}, command...)
	}
	fmt.Fprintf(l.cmd.OutOrStdout(), "Open its screen in the web console, or open port 3389 for Remote Desktop.\n"+
		"If the image sets a new Administrator password, get it with:\n  %s\n", commandLine(l.cmd, command...))
}
