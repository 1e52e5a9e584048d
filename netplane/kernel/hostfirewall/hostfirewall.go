// Package hostfirewall finds the ports that the host's own firewalls, such as ufw or firewalld, close to other
// machines.
//
// It does not interpret rules. It copies each firewall into a temporary network namespace, whose device has the same
// name and address as the host's device. It then sends real packets to that namespace from a second namespace. The
// host's own rules are only read, and no packet leaves the two namespaces.
package hostfirewall

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/netplane/kernel"
)

// Manager is the program with which the host's administrator changes a firewall.
type Manager string

// The managers that can be recognized from their rules.
const (
	UFW            Manager = "ufw"
	Firewalld      Manager = "firewalld"
	NFT            Manager = "nft"
	IPTables       Manager = "iptables"
	IPTablesLegacy Manager = "iptables-legacy"
)

// Program returns the command for IPTables or IPTablesLegacy, such as iptables for IPv4 and ip6tables for IPv6.
func (m Manager) Program(ipv6 bool) string {
	if ipv6 {
		return strings.Replace(string(m), "ip", "ip6", 1)
	}
	return string(m)
}

// Firewall is one set of rules for incoming packets. A packet must pass all of a host's firewalls.
type Firewall struct {
	Manager Manager
	// Chains names the firewall's lists of rules for incoming packets, as "FAMILY TABLE CHAIN" in the notation of the
	// nft command. It is empty for an iptables firewall.
	Chains []string

	restoreCommands []invocation // the commands that recreate the firewall, in order
}

// invocation is a command line with its standard input.
type invocation struct {
	command []string
	stdin   string
}

// List returns the firewalls of the calling thread's network namespace that could refuse an incoming IPv4 or IPv6
// packet. Mica's own chains, whose names begin with prefix, are left out. The error wraps exec.ErrNotFound if nft is
// needed and missing.
func List(ctx context.Context, prefix string, ipv6 bool) ([]Firewall, error) {
	all, err := iptablesFirewalls(ctx, prefix, ipv6)
	if err != nil {
		return nil, err
	}
	chains, err := kernel.FilterChains(prefix)
	if err != nil {
		return nil, err
	}

	family := "ip"
	if ipv6 {
		family = "ip6"
	}
	tables := map[string][]string{}
	var order []string
	for _, c := range chains {
		ofIPTables := c.Family == family && c.Name == "INPUT" && slices.Contains([]string{"filter", "mangle", "security"}, c.Table)
		if c.Hook != "input" || (c.Family != family && c.Family != "inet") || ofIPTables {
			continue
		}
		table := c.Family + " " + c.Table
		if tables[table] == nil {
			order = append(order, table)
		}
		tables[table] = append(tables[table], c.String())
	}

	for _, table := range order {
		text, err := run(ctx, invocation{command: []string{"nft", "list table " + table}})
		if err != nil {
			return nil, err
		}
		f := Firewall{Manager: NFT, Chains: tables[table]}
		if strings.HasSuffix(table, " firewalld") {
			f.Manager = Firewalld
		}
		f.restoreCommands = []invocation{{[]string{"nft", "-f", "-"}, ownerFlag.ReplaceAllString(text, "")}}
		all = append(all, f)
	}
	return all, nil
}

// ownerFlag matches the flag that ties a table to the process that created it. firewalld sets this flag. The copy must
// not have it, or the kernel would delete the copy when nft exits.
var ownerFlag = regexp.MustCompile(`(?m)^\s*flags owner.*$`)

// filtersInput matches the output of iptables-save if the INPUT chain has a rule or drops by default.
var filtersInput = regexp.MustCompile(`(?m)^(:INPUT DROP|-A INPUT) `)

// iptablesFirewalls returns the firewalls in iptables' filter table, if that can refuse incoming packets. The kernel
// has a separate table for the older iptables-legacy, which is included if it is in use.
func iptablesFirewalls(ctx context.Context, prefix string, ipv6 bool) (all []Firewall, err error) {
	managers := []Manager{IPTables}
	names := "ip_tables_names"
	if ipv6 {
		names = "ip6_tables_names"
	}
	legacyTables, _ := os.ReadFile("/proc/thread-self/net/" + names) // missing until the legacy module is loaded
	if bytes.Contains(legacyTables, []byte("filter")) {
		managers = append(managers, IPTablesLegacy)
	}

	for _, manager := range managers {
		program := manager.Program(ipv6)
		saved, err := run(ctx, invocation{command: []string{program + "-save", "-t", "filter"}})
		if err != nil {
			return nil, err
		}
		if strings.Contains(saved, "is incompatible") {
			return nil, errors.New("iptables cannot read its table filter, because it has rules that nft wrote")
		}

		rules := slices.DeleteFunc(strings.SplitAfter(saved, "\n"), func(line string) bool {
			return strings.HasPrefix(line, "#") || strings.Contains(line, strings.ToUpper(prefix)+"-")
		})
		text := strings.Join(rules, "")

		if filtersInput.MatchString(text) {
			f := Firewall{Manager: manager, restoreCommands: []invocation{{[]string{program + "-restore"}, text}}}
			if strings.Contains(text, "-j ufw-user-input") || strings.Contains(text, "-j ufw6-user-input") {
				f.Manager = UFW
			}
			if strings.Contains(text, "--match-set") {
				sets, err := run(ctx, invocation{command: []string{"ipset", "save"}})
				if err != nil {
					return nil, err
				}
				f.restoreCommands = slices.Insert(f.restoreCommands, 0, invocation{[]string{"ipset", "restore"}, sets})
			}
			all = append(all, f)
		}

		if strings.Contains(saved, "*filter") && !strings.Contains(saved, "(nf_tables)") {
			break // iptables is iptables-legacy on this host, so there is no second table
		}
	}
	return all, nil
}

// run starts a program in the calling thread's namespace, and returns its standard output.
func run(ctx context.Context, in invocation) (string, error) {
	cmd := exec.CommandContext(ctx, in.command[0], in.command[1:]...)
	var stderr bytes.Buffer
	cmd.Stdin, cmd.Stderr = strings.NewReader(in.stdin), &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s: %w: %s", strings.Join(in.command, " "), err, bytes.TrimSpace(stderr.Bytes()))
	}
	return string(out), nil
}
