package setup

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"slices"
	"strings"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/cmd/mica/daemon"
	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/internal/crypto/join"
	"github.com/micacloud/mica/internal/crypto/pasted"
)

const letsEncrypt = "https://acme-v02.api.letsencrypt.org/directory"

var errNoAnswer = errors.New("the input ended before the last question; use --yes and flags to run without questions")

// interview asks about each topic that no flag has settled. A terminal gets another try after an invalid answer.
func (s *setup) interview() error {
	topics := []struct {
		flags []string
		ask   func(values map[string]any) error
	}{
		{[]string{"listen", "public-url"}, s.askReach},
		{[]string{"server-name", "public-url", "acme-name"}, s.askName},
		{[]string{"tls-cert", "acme-name", "public-url"}, s.askCertificate},
		{[]string{"public-pool"}, s.askPool},
		{[]string{"data-dir"}, s.askDataDir},
		{[]string{"cluster-listen"}, s.askMoreHosts},
	}
	for _, topic := range topics {
		for done := slices.ContainsFunc(topic.flags, s.cmd.Flags().Changed); !done; {
			values := map[string]any{}
			err := topic.ask(values)
			if err == nil && len(values) > 0 {
				err = s.apply(values)
			}
			if done = err == nil; done {
				continue
			}
			if !s.terminal || errors.Is(err, errNoAnswer) || s.cmd.Context().Err() != nil {
				return err
			}
			s.say("%v", err)
		}
	}
	return nil
}

// ask returns the trimmed answer, or the default for an empty line.
func (s *setup) ask(question, fallback string) (string, error) {
	cli.Printf(s.cmd, "%s%s ", question, strings.TrimSuffix(" ["+fallback+"]", " []"))
	line, err := cli.Interruptible(s.cmd, func() (string, error) { return s.answers.ReadString('\n') })
	if err != nil && s.cmd.Context().Err() != nil {
		return "", errors.New("interrupted")
	}

	answer := strings.TrimSpace(pasted.Text([]byte(line)))
	if !s.terminal || line == "" {
		s.say("%s", answer)
	}
	if line == "" {
		return "", errNoAnswer
	}
	return cmp.Or(answer, fallback), nil
}

func (s *setup) askYesNo(question string, fallback bool) (bool, error) {
	answer, err := s.ask(question+" (yes/no)", cli.Either(fallback, "yes", "no"))
	switch answer = strings.ToLower(answer); {
	case err != nil || answer == "no" || answer == "n":
		return false, err
	case answer == "yes" || answer == "y":
		return true, nil
	}
	return false, fmt.Errorf("%q: answer yes or no", answer)
}

// isRemote reports whether other machines can connect to the HTTPS listener.
func (s *setup) isRemote() bool { return s.cfg.Listen != "" && !settings.IsLoopback(s.cfg.Listen) }

func (s *setup) askReach(values map[string]any) error {
	headless := os.Getenv("SSH_CONNECTION") != "" && !s.cfg.HasCloud() && s.cfg.PublicURL == ""
	remote, err := s.askYesNo("Should other machines reach the API and the web console?", s.isRemote() || headless)
	_, port, _ := net.SplitHostPort(s.cfg.Listen)
	if remote != s.isRemote() {
		values["listen"] = net.JoinHostPort(cli.Either(remote, "0.0.0.0", "127.0.0.1"), cmp.Or(port, "8443"))
	}
	return err
}

func (s *setup) askName(values map[string]any) error {
	if !s.isRemote() {
		return nil
	}
	fallback := strings.Join(s.cfg.ServerName, ", ")
	if main, ok := daemon.MainAddress(s.cfg); ok && fallback == "" {
		fallback = main.Address.String()
	}
	answer, err := s.ask("Which name or address do they use for this host?", fallback)
	names := strings.FieldsFunc(answer, func(r rune) bool { return r == ',' || r == ' ' })
	for _, name := range names {
		if net.ParseIP(name) == nil && strings.ContainsFunc(name, func(r rune) bool {
			return r > '~' || strings.ContainsRune(`:/@"'#?`, r)
		}) {
			return fmt.Errorf("%q: enter only a host name or an IP address, such as cloud.example.org, "+
				"without https:// or a port", name)
		}
	}
	if !slices.Equal(names, s.cfg.ServerName) {
		values["server-name"] = names
	}
	return err
}

func (s *setup) askCertificate(values map[string]any) error {
	if !s.isRemote() {
		return nil
	}
	current := "mica"
	if s.cfg.TLSCert != "" {
		current = "files"
	} else if len(s.cfg.ACMEName) > 0 {
		current = "acme"
	}
	s.say("The certificate can come from Mica's own CA (mica), from your files (files), " +
		"or from a CA such as Let's Encrypt (acme).")
	kind, err := s.ask("Which certificate?", current)
	if kind = strings.ToLower(kind); err != nil || (kind == current && kind == "mica") {
		return err
	}
	if kind != current && s.cfg.TLSCert != "" {
		values["tls-cert"], values["tls-key"] = "", ""
	}
	if kind != current && len(s.cfg.ACMEName) > 0 {
		values["acme-name"] = []string{}
	}
	switch kind {
	case "mica":
		return nil
	case "files":
		if values["tls-cert"], err = s.ask("File with the certificate and its chain:", s.cfg.TLSCert); err != nil {
			return err
		}
		if values["tls-cert"] == "" {
			return errors.New("the certificate's file is required")
		}
		values["tls-key"], err = s.ask("File with the private key, if it is another file:", s.cfg.TLSKey)
		return err
	case "acme":
		return s.askACME(values)
	}
	return fmt.Errorf("%q: answer mica, files or acme", kind)
}

func (s *setup) askACME(values map[string]any) (err error) {
	names := slices.DeleteFunc(slices.Clone(s.cfg.ServerName), func(n string) bool {
		return net.ParseIP(n) != nil || !strings.Contains(n, ".")
	})
	if len(names) == 0 && len(s.cfg.ACMEName) == 0 {
		return errors.New("ACME requires a full DNS name for this host, such as cloud.example.org")
	}
	if len(names) > 0 {
		values["acme-name"] = names
	}
	directory, err := s.ask("Directory URL of the ACME server:", cmp.Or(s.cfg.ACMEDirectory, letsEncrypt))
	values["acme-directory"] = directory
	if err != nil {
		return err
	}
	if values["acme-email"], err = s.ask("Email address for the CA (optional):", s.cfg.ACMEEmail); err != nil {
		return err
	}
	agreed, err := s.askYesNo("Do you agree to this CA's terms of service?", s.cfg.ACMEAcceptTerms &&
		directory == s.cfg.ACMEDirectory)
	values["acme-accept-terms"] = agreed
	if err != nil || !agreed {
		return cmp.Or(err, errors.New("the CA issues certificates only if you agree to its terms of service"))
	}
	host, port, _ := net.SplitHostPort(s.cfg.Listen)
	if port == "443" {
		return nil
	}
	move, err := s.askYesNo("The CA connects to port 443. Listen on that port? Otherwise you must forward it to port "+
		port+".", true)
	if move {
		values["listen"] = net.JoinHostPort(host, "443")
	}
	return err
}

func (s *setup) askPool(values map[string]any) error {
	if s.cfg.HasCloud() {
		return nil
	}
	lan, fallback := "your LAN", "none"
	if main, ok := daemon.MainAddress(s.cfg); ok {
		lan += " (" + main.Network.String() + ")"
	}
	if s.cfg.PoolOnLAN {
		fallback = s.cfg.PublicPool
	}
	s.say("Instances can get their public addresses from a range of %s that no DHCP server or other machine uses.", lan)
	answer, err := s.ask("Which range, in CIDR notation?", fallback)
	if err != nil || answer == fallback {
		return err
	}
	if slices.Contains([]string{"none", "no", "n"}, strings.ToLower(answer)) {
		if s.cfg.PoolOnLAN {
			values["public-pool"], values["public-pool-on-lan"] = s.cmd.Flags().Lookup("public-pool").DefValue, false
		}
		return nil
	}
	values["public-pool"], values["public-pool-on-lan"] = answer, true
	return CheckLANRange(answer, daemon.LocalAddresses(s.cfg))
}

// CheckLANRange requires a range that is inside one of the machine's networks and excludes the machine's own addresses.
func CheckLANRange(text string, own []daemon.LocalAddress) error {
	pool, err := netip.ParsePrefix(text)
	if err != nil {
		return fmt.Errorf("%q: enter a range such as 192.168.1.224/28, or none", text)
	}
	inside := false
	for _, a := range own {
		if pool.Contains(a.Address) {
			return fmt.Errorf("%s contains this host's own address %s; choose a smaller, unused range", pool, a.Address)
		}
		inside = inside || (a.Network.Contains(pool.Addr()) && !a.Address.IsLoopback())
	}
	if !inside {
		return fmt.Errorf("%s is not part of any network of this host", pool)
	}
	return nil
}

func (s *setup) askDataDir(values map[string]any) error {
	if s.cfg.HasCloud() {
		return nil
	}
	dir, err := s.ask("Directory for images, volumes and state:", s.cfg.DataDir)
	if dir != s.cfg.DataDir {
		values["data-dir"] = dir
	}
	return err
}

// askMoreHosts is only for a new cloud. A running cloud opens its port with `mica token create`, which protects running
// guests.
func (s *setup) askMoreHosts(values map[string]any) error {
	main, ok := daemon.MainAddress(s.cfg)
	if !ok || s.cfg.HasCloud() || s.cfg.ClusterListen != "" {
		return nil
	}
	address := net.JoinHostPort(main.Address.String(), join.DefaultPort)
	more, err := s.askYesNo("Open "+address+" for more hosts now? You can also do this later.", false)
	if more {
		values["cluster-listen"] = address
	}
	return err
}
