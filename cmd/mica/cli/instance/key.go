package instance

import (
	"crypto"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"encoding/hex"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/user"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/crypto/ssh"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/internal/crypto/pasted"
)

const rsaKeyFile = "id_rsa"

// userKey is an SSH key on this machine.
type userKey struct {
	public ssh.PublicKey
	file   string // for ssh -i: the private key, or the public key if only an agent has the private key
}

// text returns the public key in OpenSSH's format, without a comment.
func (k *userKey) text() string { return strings.TrimSpace(string(ssh.MarshalAuthorizedKey(k.public))) }

// pairName returns the name of the key's key pair. The name depends only on the key, so a key is imported once, and
// mica ssh can find the key of an instance.
func (k *userKey) pairName() string {
	sum := sha256.Sum256(k.public.Marshal())
	return "mica-" + hex.EncodeToString(sum[:8])
}

// sshDir returns the .ssh directory of the user who typed the command.
func sshDir() (string, error) {
	if u := cli.SudoUser(); u != nil {
		return filepath.Join(u.HomeDir, ".ssh"), nil
	}
	home, err := os.UserHomeDir()
	return filepath.Join(home, ".ssh"), err
}

// launchKey returns the key in a file. Without a file, it returns the user's default key, which it creates if
// necessary.
func launchKey(cmd *cobra.Command, file string) (*userKey, error) {
	if file != "" {
		return readKey(file)
	}
	// These are ssh's default identities of the types that EC2 supports.
	return defaultKey(cmd, "You have no Ed25519 or RSA key for SSH", "id_ed25519", rsaKeyFile)
}

// defaultKey returns the first of some keys in the user's .ssh directory. If none exists, it creates the first and says
// why.
func defaultKey(cmd *cobra.Command, why string, names ...string) (*userKey, error) {
	dir, err := sshDir()
	if err != nil {
		return nil, err
	}
	for _, name := range names {
		for _, file := range []string{name + ".pub", name} {
			if key, err := readKey(filepath.Join(dir, file)); !errors.Is(err, fs.ErrNotExist) {
				return key, err
			}
		}
	}

	file := filepath.Join(dir, names[0])
	if err := createKey(file, cli.SudoUser()); err != nil {
		return nil, fmt.Errorf("create an SSH key: %w", err)
	}
	cmd.PrintErrf("%s, so %s was created, without a passphrase.\n", why, file)
	return readKey(file)
}

// readKey reads a public key, or the public part of a private key.
func readKey(file string) (*userKey, error) {
	data, err := os.ReadFile(file)
	if err != nil {
		return nil, fmt.Errorf("read the SSH key: %w", err)
	}
	text := []byte(pasted.Text(data))
	if public, _, _, _, err := ssh.ParseAuthorizedKey(text); err == nil {
		if _, err := os.Stat(strings.TrimSuffix(file, ".pub")); err == nil {
			file = strings.TrimSuffix(file, ".pub")
		}
		return &userKey{public, file}, nil
	}
	signer, err := ssh.ParsePrivateKey(text)
	if err == nil {
		return &userKey{signer.PublicKey(), file}, nil
	}
	if locked, ok := errors.AsType[*ssh.PassphraseMissingError](err); ok && locked.PublicKey != nil {
		return &userKey{locked.PublicKey, file}, nil
	}
	return nil, fmt.Errorf("%s is not an SSH key in OpenSSH's format; "+
		"pass a file such as ~/.ssh/id_ed25519.pub to --ssh-key", file)
}

// createKey writes a new key to file and file.pub. The files belong to owner, unless that is nil.
func createKey(file string, owner *user.User) error {
	err := os.Mkdir(filepath.Dir(file), 0o700)
	if err == nil && owner != nil {
		uid, gid := cli.IDs(owner)
		err = os.Lchown(filepath.Dir(file), uid, gid)
	}
	if err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	// A symbolic link must not make root write into a directory of someone else.
	if dir, err := os.Stat(filepath.Dir(file)); err == nil && owner != nil && !belongsTo(dir, owner) {
		return fmt.Errorf("%s does not belong to %s; change its owner, or pass --ssh-key",
			filepath.Dir(file), owner.Username)
	}

	var private crypto.PrivateKey
	if filepath.Base(file) == rsaKeyFile {
		private, err = rsa.GenerateKey(rand.Reader, 3072)
	} else {
		_, private, err = ed25519.GenerateKey(nil)
	}
	if err != nil {
		return err
	}
	block, err := ssh.MarshalPrivateKey(private, "")
	if err != nil {
		return err
	}

	if err := cli.WriteNewFile(file, pem.EncodeToMemory(block), owner); err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	key, err := readKey(file) // a concurrent launch may have been first
	if err != nil {
		return err
	}
	if err := cli.WriteNewFile(file+".pub", []byte(key.text()+"\n"), owner); !errors.Is(err, fs.ErrExist) {
		return err
	}
	return nil
}

// identityFor returns the file in the user's .ssh directory that has the key of a key pair from mica launch, or "".
func identityFor(pairName string) string {
	dir, err := sshDir()
	if err != nil {
		return ""
	}
	entries, _ := os.ReadDir(dir) // without the directory, ssh uses its agent
	for _, e := range entries {
		if !strings.HasSuffix(e.Name(), ".pub") && !strings.HasPrefix(e.Name(), "id_") {
			continue
		}
		if key, err := readKey(filepath.Join(dir, e.Name())); err == nil && key.pairName() == pairName {
			return key.file
		}
	}
	return ""
}
