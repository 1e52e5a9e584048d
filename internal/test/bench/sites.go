package main

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/site"
	"github.com/micacloud/mica/deploy/lab"
)

// sitesRun has the results of two linked labs. The home has two guests, and copies its backups to the office.
type sitesRun struct {
	once sync.Once
	err  error

	home, office *lab.Lab
	small, large replicaGuest

	link, rate, changed, verified, recovery [2]float64
}

var twoSites sitesRun

func sites(which func(*sitesRun) [2]float64) func(context.Context, bool) (float64, float64, error) {
	return func(ctx context.Context, _ bool) (float64, float64, error) {
		r := &twoSites
		r.once.Do(func() {
			r.err = withLab(ctx, func(home *lab.Lab) error {
				return withLab(ctx, func(office *lab.Lab) error {
					r.home, r.office = home, office
					return r.measure(ctx)
				})
			})
		})
		return which(r)[0], which(r)[1], r.err
	}
}

const (
	// siteDataMiB is the data on the large guest's volume. The small guest's volume and data are a tenth as large.
	siteDataMiB = 1000
	// linkMbit limits the link itself, and rateMbit is the site's setting.
	linkMbit, rateMbit = 50, 20
)

func (r *sitesRun) measure(ctx context.Context) error {
	for _, step := range []func(context.Context) error{r.prepare, r.measureLink, r.measureChanges, r.measureVerify, r.measureRecovery, r.measureRate} {
		if err := step(ctx); err != nil {
			return err
		}
	}
	return nil
}

func (r *sitesRun) atHome(ctx context.Context, command string) error {
	_, err := r.home.Mica(ctx, "s1", strings.Fields(command)...)
	return err
}

func (r *sitesRun) prepare(ctx context.Context) error {
	if err := r.home.LinkTo(r.office); err != nil {
		return err
	}
	c, ami, err := importInto(ctx, r.home)
	if err != nil {
		return err
	}
	if err := c.openShellPorts(ctx); err != nil {
		return err
	}

	for g, mib := range map[*replicaGuest]int{&r.small: siteDataMiB / 10, &r.large: siteDataMiB} {
		i, err := c.run(ctx, "ImageId", ami, "InstanceType", "bench.small", "UserData", base64.StdEncoding.EncodeToString([]byte(shellData)))
		if err != nil {
			return err
		}
		if i, err = c.await(ctx, i.ID, "running"); err != nil {
			return err
		}
		g.snapshotGuest = snapshotGuest{c, i}
		if g.disk, err = g.volume(ctx, "Size", strconv.Itoa(mib/100)); err != nil {
			return err
		}
		if err := g.fill(ctx, mib); err != nil {
			return err
		}
	}
	if err := r.atHome(ctx, "backup on "+filepath.Join(filepath.Dir(r.home.Dir), "backups")); err != nil {
		return err
	}
	return r.atHome(ctx, "backup now")
}

// fill overwrites the beginning of the volume with new data. A repository shares no blocks between different offsets.
func (g replicaGuest) fill(ctx context.Context, mib int) error {
	_, err := g.sh(ctx, g.disk, fmt.Sprintf("dd if=/dev/urandom of=/tmp/data bs=1M count=4; "+
		"for n in $(seq 0 4 %d); do dd if=/tmp/data of=$d bs=1M seek=$n; done; sync", mib-4))
	return err
}

// traffic runs commands at home, and returns their time and the bytes that crossed the link, with all headers.
func (r *sitesRun) traffic(ctx context.Context, commands ...string) (seconds, sent, received float64, err error) {
	sentBefore, receivedBefore, err := r.home.WANBytes()
	if err != nil {
		return 0, 0, 0, err
	}
	began := time.Now()
	for _, command := range commands {
		if err := r.atHome(ctx, command); err != nil {
			return 0, 0, 0, err
		}
	}

	seconds = time.Since(began).Seconds()
	sentAfter, receivedAfter, err := r.home.WANBytes()
	return seconds, float64(sentAfter - sentBefore), float64(receivedAfter - receivedBefore), err
}

// measureLink times the first copy, including the listing of the repository and the commit.
func (r *sitesRun) measureLink(ctx context.Context) error {
	token, err := r.office.Mica(ctx, "s1", "site", "invite", "home", "--storage", "10G")
	if err != nil {
		return err
	}
	if err := r.home.Slow(lab.WAN, fmt.Sprint(linkMbit, "mbit")); err != nil {
		return err
	}
	seconds, sent, _, err := r.traffic(ctx, "site add office --token "+token, "site copy office")
	if err != nil {
		return err
	}
	r.link = [2]float64{sent * 8 / 1e6 / seconds, linkMbit}
	return r.home.Heal()
}

func (r *sitesRun) measureChanges(ctx context.Context) error {
	const changes = siteDataMiB / 100
	change := fmt.Sprintf("for n in $(seq 0 %d); do dd if=/dev/urandom of=$d bs=1M count=1 seek=$((n*100)); done; sync", changes-1)
	if _, err := r.large.sh(ctx, r.large.disk, change); err != nil {
		return err
	}
	_, sent, _, err := r.traffic(ctx, "backup now", "site copy office")
	r.changed = [2]float64{sent, changes << 20}
	return err
}

func (r *sitesRun) measureVerify(ctx context.Context) error {
	_, sent, received, err := r.traffic(ctx, "site verify office")
	r.verified = [2]float64{sent + received, (siteDataMiB + siteDataMiB/10) << 20}
	return err
}

// measureRecovery times the whole command, which ends when the guest answers on the network.
func (r *sitesRun) measureRecovery(ctx context.Context) error {
	key, err := r.home.Mica(ctx, "s1", "site", "key")
	if err != nil {
		return err
	}
	office := &cloud{address: strings.TrimPrefix(r.office.Spec.Endpoint(r.office.Spec.Nodes()[0]), "http://"), signer: signer}

	var took [2][]time.Duration
	for range 3 {
		for n, g := range []replicaGuest{r.large, r.small} {
			began := time.Now()
			text, err := r.office.Mica(ctx, "s1", "site", "recover", "home", g.ID, "--key", key, "--yes", "--json")
			if err != nil {
				return err
			}
			took[n] = append(took[n], time.Since(began))

			var plan site.Plan
			if err := json.Unmarshal([]byte(text), &plan); err != nil {
				return err
			}
			id := plan.Job.Results[0].Instance
			if err := office.call(ctx, nil, "TerminateInstances", "InstanceId.1", id); err != nil {
				return err
			}
			if _, err := office.await(ctx, id, "terminated"); err != nil {
				return err
			}
		}
	}
	fmt.Fprintf(os.Stderr, "  10 GiB  %s\n  1 GiB   %s\n", spread(took[0]), spread(took[1]))
	r.recovery = [2]float64{median(took[0]), median(took[1])}
	return nil
}

// measureRate copies the small volume's new data at the site's rate. A tiny rate holds the copy back until the backup has ended.
func (r *sitesRun) measureRate(ctx context.Context) error {
	if err := r.small.fill(ctx, siteDataMiB/10); err != nil {
		return err
	}
	if err := r.atHome(ctx, "site set office --rate 100kbit"); err != nil {
		return err
	}
	if err := r.atHome(ctx, "backup now"); err != nil {
		return err
	}

	seconds, sent, _, err := r.traffic(ctx, fmt.Sprintf("site set office --rate %dmbit", rateMbit), "site copy office")
	r.rate = [2]float64{sent * 8 / 1e6 / seconds, rateMbit}
	return err
}
