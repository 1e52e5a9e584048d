package testkit

// InRoot returns a command line that runs a program of another root file system, such as one from deploy/guests/cached-root.sh. The
// program sees that root's /usr, and all other files of this machine. It keeps the process ID of the command. With an empty
// root, it is this machine's own program.
func InRoot(root string, argv ...string) []string {
	if root == "" {
		return argv
	}

	const script = `mount --bind -o ro "$0/usr" /usr && exec "$@"`
	return append([]string{"unshare", "--mount", "sh", "-c", script, root}, argv...)
}
