package importrun

import (
	"errors"
	"fmt"
	"net/url"
	"os"
	"strings"
	"unicode"
)

func isVMware(u *url.URL) bool { return u.Scheme == "vpx" || u.Scheme == "esx" }

// checkVMware refuses libvirt's other parameters, which can name a file or a proxy, or turn TLS off.
func checkVMware(u *url.URL) error {
	switch {
	case u.User.Username() == "":
		return invalid("the address of vCenter or ESXi needs a user")
	case u.Fragment != "" || (u.RawQuery != "" && u.RawQuery != "no_verify=1"):
		return invalid("the address of vCenter or ESXi can have only the parameter no_verify=1")
	case u.Scheme == "vpx" && !strings.Contains(strings.Trim(u.Path, "/"), "/"):
		return invalid("vCenter needs the path of an ESXi host, such as Datacenter/Cluster/esxi1")
	}
	return nil
}

// checkPassword makes sure that the command neither prompts for a password, nor gets one that it cannot use.
func (s Source) checkPassword() error {
	u, err := url.Parse(s.Address)
	needed := err == nil && isVMware(u)

	switch {
	case needed && s.Password == "":
		return invalid("enter the password of vCenter or ESXi; the server does not keep it")
	case !needed && s.Password != "":
		return invalid("only vCenter and ESXi take a password")
	case strings.ContainsFunc(s.Password, unicode.IsControl):
		return invalid("the password contains a control character")
	}
	return nil
}

// passwordFile returns a path from which the command's programs can read a password until release is called.
//
// The file has no name, so it also ends when the server is killed. They open it through the server's descriptor.
func (s *Service) passwordFile(password string) (path string, release func(), _ error) {
	f, err := os.CreateTemp(s.RunDir, "import-")
	if err != nil {
		return "", nil, err
	}

	err = os.Remove(f.Name())
	if err == nil {
		_, err = f.WriteString(password)
	}
	if err != nil {
		return "", nil, errors.Join(err, f.Close())
	}
	return fmt.Sprintf("/proc/%d/fd/%d", os.Getpid(), f.Fd()), func() { _ = f.Close() }, nil
}
