package main

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/client/operator"
)

const (
	runsMica     = "it runs a process of Mica on this machine"
	usesDataDir  = "it works on this machine's data directory"
	usesQEMUTool = "it reads and writes disks with QEMU's tools, in ways that only Linux supports"
)

// restrictions has the commands that do not work from every machine. A group's entry covers its commands. All other commands take
// a profile, on every system.
var restrictions = map[string]cli.Restriction{
	"agent":              {Local: runsMica},
	"aws-config":         {Local: "it writes one"},
	"backup restore":     {Local: usesDataDir},
	"blocks":             {Local: runsMica},
	"bucket export":      {Local: usesDataDir},
	"bucket roll-back":   {Local: usesDataDir},
	"cluster begin-anew": {Local: usesDataDir},
	"cluster readdress":  {Local: "it changes the address of this machine's server"},
	"cluster recover":    {Local: usesDataDir},
	"cluster restore":    {Local: usesDataDir},
	"doctor":             {Local: "it checks this machine"},
	"down":               {Local: "it powers off this machine's guests"},
	"guardian":           {Local: runsMica},
	"host follow":        {Local: usesDataDir},
	"image build":        {Local: "it builds from this machine's package sources, for this machine's server"},
	"image catalog":      {Local: "it reads this machine's catalog"},
	"init":               {Local: "it writes this machine's settings"},
	"install":            {Local: "it installs this machine"},
	"first-run":          {Local: runsMica},
	"lab":                {Local: "it runs a cluster on this machine"},
	"login":              {Local: "it writes one"},
	"logout":             {Local: "it deletes this machine's credentials"},
	"credentials":        {Local: "it prints this machine's credentials"},
	"nfs":                {Local: runsMica},
	"objects":            {Local: runsMica},
	"server":             {Local: runsMica},
	"site download":      {Local: "it needs no cloud, only the other site's invitation"},
	"stop-guests":        {Local: "it shuts down this machine's guests"},
	"support-bundle":     {Local: "it describes this machine"},
	"up":                 {Local: runsMica},
	"upkeep":             {Local: runsMica},
	"version":            {Local: "it describes this program"},

	"account key":                {Socket: reasonOf("POST accounts/*/key")},
	"backup copy":                {Socket: reasonOf("PUT backups/copy"), With: "PLACE"},
	"backup key":                 {Socket: reasonOf("POST backups/key")},
	"backup on":                  {Socket: reasonOf("PUT backups")},
	"cluster authority drop-old": {Socket: reasonOf("POST authority/drop")},
	"cluster authority replace":  {Socket: reasonOf("POST authority")},
	"cluster backup":             {Socket: reasonOf("GET backup")},
	"cluster forget-key":         {Socket: reasonOf("POST members/*/forget-key")},
	"cluster keys rotate":        {Socket: reasonOf("POST seal-keys")},
	"self-test":                  {Socket: reasonOf("POST self-tests")},
	"cluster upgrade":            {Socket: reasonOf("POST upgrade/job"), With: "--to"},
	"console-login":              {Socket: reasonOf("POST console-login")},
	"image import":               {Socket: reasonOf("POST images")},
	"log show":                   {Socket: reasonOf("GET log")},
	"site add":                   {Socket: reasonOf("PUT sites/*")},
	"site delete":                {Socket: reasonOf("DELETE sites/*")},
	"site export":                {Socket: reasonOf("GET sites/*/blobs/*")},
	"site import":                {Socket: reasonOf("POST sites/*/import")},
	"site invite":                {Socket: reasonOf("POST sites/*/invitation")},
	"site key":                   {Socket: reasonOf("POST recovery-key")},
	"site move":                  {Socket: reasonOf("POST sites/*/move")},
	"site seed":                  {Socket: reasonOf("POST sites/*/seed")},
	"site set":                   {Socket: reasonOf("PATCH sites/*")},
	"sso set":                    {Socket: reasonOf("PUT sso")},
	"storage add":                {Socket: reasonOf("POST hosts/*/pools/*")},
	"storage ceph add":           {Socket: reasonOf("POST ceph")},
	"storage ceph delete":        {Socket: reasonOf("POST ceph")},
	"storage ceph replace":       {Socket: reasonOf("POST ceph")},
	"storage ceph rotate-keys":   {Socket: reasonOf("POST ceph")},
	"storage set":                {Socket: reasonOf("PATCH hosts/*/pools/*")},

	"export":       {Linux: usesQEMUTool},
	"image export": {Linux: usesQEMUTool},
	"image upload": {Linux: usesQEMUTool},
	"import":       {Linux: usesQEMUTool},
}

// reasonOf returns why a route of the operator's API is only for root on a server.
func reasonOf(pattern string) string {
	method, path, _ := strings.Cut(pattern, " ")
	route, _, _ := operator.FindRoute(method, path)
	return route.ServerReason()
}

// pathOf returns a command's words after mica.
func pathOf(c *cobra.Command) string {
	_, path, _ := strings.Cut(c.CommandPath(), " ")
	return path
}

// restrictOrAddProfile gives a command either its restriction or the flags that choose a cloud.
func restrictOrAddProfile(c *cobra.Command) {
	if c.DisableFlagParsing {
		return // it is a child process of Mica, or one of addRefusals
	}
	for above := c; above != nil; above = above.Parent() {
		if r, ok := restrictions[pathOf(above)]; ok {
			r.Apply(c)
			return
		}
	}
	if c.Runnable() {
		cli.WithProfile(c)
	}
}

// addRefusals adds a hidden command in the place of each restricted command that the client lacks. It says why it needs Linux.
func addRefusals(root *cobra.Command) {
	for path, r := range restrictions {
		group, missing, _ := root.Find(strings.Fields(path)) // the error is about the missing word
		if len(missing) == 0 {
			continue
		}
		refusal := fmt.Errorf("`mica %s` needs Linux, because %s", path, cmp.Or(r.Local, r.Socket, r.Linux))
		group.AddCommand(&cobra.Command{
			Use: missing[0], Short: "This command needs Linux", Hidden: true, DisableFlagParsing: true,
			RunE: func(*cobra.Command, []string) error { return refusal },
		})
	}
}

// helpTemplate is Cobra's, with the command's restriction.
const helpTemplate = `{{with (or .Long .Short)}}{{. | trimTrailingWhitespaces}}

{{end}}{{with index .Annotations "` + cli.RestrictionKey + `"}}{{.}}

{{end}}{{if or .Runnable .HasSubCommands}}{{.UsageString}}{{end}}`
