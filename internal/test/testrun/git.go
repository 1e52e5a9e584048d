package main

import (
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"time"
)

// recent is how far before the newest commit a change counts as new, when there is no branch to compare with.
const recent = 6 * time.Hour

// changedFiles returns the files that differ from the base: MICA_CI_BASE, or else the commit where this branch left
// origin/main, or else the last commit before the recent ones.
func changedFiles() []string {
	head, _ := git("rev-parse", "HEAD")
	base := os.Getenv("MICA_CI_BASE")
	if base == "" {
		base, _ = git("merge-base", "HEAD", "origin/main")
	}
	if base == "" || base == head {
		committed, _ := git("log", "-1", "--format=%ct")
		seconds, _ := strconv.ParseInt(committed, 10, 64)
		base, _ = git("rev-list", "-1", "--before="+time.Unix(seconds, 0).Add(-recent).Format(time.RFC3339), "HEAD")
	}
	files, err := git("diff", "--name-only", base, "--")
	if err != nil {
		fmt.Fprintf(os.Stderr, "testrun: cannot compare with the base commit %q; treating no file as changed\n", base)
	}
	return strings.Fields(files)
}

// commitName returns the abbreviated commit, with "+" if tracked files have changed since.
func commitName() string {
	name, err := git("describe", "--always", "--exclude=*", "--dirty=+")
	if err != nil { // a source archive
		return "unknown"
	}
	return name
}

// commitNumber returns the number of commits up to the current one, or zero without a history.
func commitNumber() int {
	count, _ := git("rev-list", "--count", "HEAD")
	n, _ := strconv.Atoi(count)
	return n
}

// commitSeed derives a seed from the commit, so that a commit's tests make the same random choices in every run.
func commitSeed() string {
	hash, err := git("rev-parse", "HEAD")
	if err != nil { // a source archive
		return "1"
	}
	n, _ := strconv.ParseUint(hash[:8], 16, 64)
	return strconv.FormatUint(n+1, 10) // rapid takes 0 as "choose at random"
}

func git(args ...string) (string, error) {
	out, err := exec.Command("git", args...).Output()
	return strings.TrimSpace(string(out)), err
}
