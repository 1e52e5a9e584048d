package e2e

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/services/course"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/testkit"
)

// learner does the course with the commands that its instructions show, in an account with four vCPUs.
type learner struct {
	t      *testing.T
	m      *Mica
	dir    string
	env    []string
	answer string
}

func newLearner(t *testing.T, m *Mica) *learner {
	l := &learner{t: t, m: m.NewAccount("student"), dir: t.TempDir()}
	m.CLI("quota", "set", "student", "vcpus-standard=4")
	server, err := testkit.DebianAWSServer()
	client, pathErr := filepath.Abs("testdata/course_aws.py")
	if err = errors.Join(err, pathErr); err != nil {
		t.Fatal(err)
	}
	l.env = append(l.m.Env(), "PRELOADED_CLI="+server, "CLIENT="+client, "HOME="+l.dir)
	return l
}

// shell runs a script on the student's computer. Its variables last until the next exercise.
func (l *learner) shell(script string) string {
	l.t.Helper()
	const before = `aws() { /usr/bin/python3 -IS "$CLIENT" "$@"; }; touch variables; . ./variables; set -aeu` + "\n"
	cmd := exec.CommandContext(l.t.Context(), "bash", "-c", before+script+"\nexport -p | grep '^declare -x [a-z]' > variables || true")
	cmd.Dir, cmd.Env = l.dir, l.env
	out, err := cmd.CombinedOutput()
	if err != nil {
		l.t.Fatalf("%s\n%v\n%s", script, err, out)
	}
	return strings.TrimSpace(string(out))
}

func (l *learner) address(name string) string {
	return l.shell(`aws ec2 describe-instances --filters Name=tag:Name,Values=` + name +
		` Name=instance-state-name,Values=running --query 'Reservations[0].Instances[0].PublicIpAddress' --output text`)
}

// guest runs a script in the instance "first". Its functions last, as in one login shell.
func (l *learner) guest(script string) string {
	l.t.Helper()
	key, address := filepath.Join(l.dir, "course.pem"), l.address("first")
	testkit.Wait(l.t, 4*patience, "SSH", func() bool { return ssh(key, address, "true").Run() == nil })
	out, err := ssh(key, address, "touch functions; . ./functions; set -e\n"+script+"\ndeclare -f > functions").CombinedOutput()
	if err != nil {
		l.t.Fatalf("in the instance: %s\n%v\n%s", script, err, out)
	}
	return string(out)
}

// course runs mica course with the student's key.
func (l *learner) course(args ...string) (string, error) {
	cmd := exec.CommandContext(l.t.Context(), l.m.Bin, append([]string{"course"}, args...)...)
	cmd.Env = l.env
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// await repeats a check until it fails with a message that contains want, or until it passes if want is empty.
func (l *learner) await(step, want string) {
	l.t.Helper()
	var last string
	testkit.Wait(l.t, 2*time.Minute, fmt.Sprintf("the result %q of %s", want, step), func() bool {
		out, err := l.course("check", step, "--answer", l.answer)
		if out != last {
			l.t.Log(strings.TrimSpace(out))
		}
		last = out
		return (err == nil) == (want == "") && strings.Contains(out, want)
	})
}

// follow runs the commands of the instructions. Those for a guest run only in a real guest.
func (l *learner) follow(blocks []course.Block) (output string) {
	for _, b := range blocks {
		if b.Code && (b.Section == course.SectionCLI || b.Section == course.SectionGoal) {
			output += l.shell(b.Text)
		} else if b.Code && b.Section == course.SectionGuest && !l.m.opt.Sim {
			output += l.guest(b.Text)
		}
	}
	return output
}

func (l *learner) try(step string, mistakes []mistake) {
	for _, wrong := range mistakes {
		if wrong.guest != "" && l.m.opt.Sim {
			continue
		} else if wrong.guest != "" {
			l.guest(wrong.guest)
		}
		l.shell(wrong.do)
		l.await(step, wrong.want)
		l.shell(wrong.undo)
	}
}

// solve does an exercise in a new shell. verify gets each step's output before its check.
func (l *learner) solve(e *course.Exercise, verify func(step, output string)) {
	_ = os.Remove(filepath.Join(l.dir, "variables")) // the first exercise has none
	for _, s := range e.Steps {
		c := courseCases[s.ID]
		if c.unsolved == "" {
			l.t.Fatalf("%s needs an entry in courseCases", s.ID)
		}
		l.await(s.ID, c.unsolved)
		l.try(s.ID, c.before)
		verify(s.ID, l.follow(s.Blocks))
		result := ""
		if l.m.opt.Sim {
			result = c.withoutGuest
		}
		l.await(s.ID, result)
		l.seeHost(s.ID, c)
		l.try(s.ID, c.after)
		l.await(s.ID, result)
	}
	l.follow(e.Cleanup)
}

func (l *learner) seeHost(step string, c courseCase) {
	want := c.view
	if !l.m.opt.Sim {
		want = cmp.Or(c.realView, want)
	}
	var out string
	defer func() { l.t.Log(out) }()
	testkit.Wait(l.t, patience, "the host view of "+step, func() bool {
		var err error
		if out, err = l.course("host", step, "--json"); err != nil || strings.Contains(out, l.m.Dir) {
			l.t.Fatalf("the host view of %s failed, or shows the host's directories: %v", step, err)
		}
		return regexp.MustCompile(want).MatchString(out)
	})
}

// readBill answers with the cheapest line of a bill, and then chooses the most expensive line.
func (l *learner) readBill(bill string) {
	cost := func(line string) float64 {
		n, _ := strconv.ParseFloat(strings.Fields(line)[1], 64)
		return n
	}
	lines := slices.SortedFunc(strings.Lines(bill), func(a, b string) int { return cmp.Compare(cost(a), cost(b)) })
	l.answer = "BoxUsage:m5.large"
	l.await("bill/read", "has no usage type")
	l.answer = strings.Fields(lines[0])[0]
	l.await("bill/read", "has cost more")
	l.answer = " " + strings.ToLower(strings.Fields(lines[len(lines)-1])[0])
}

//testrun:covers controlplane/services/course
func TestCourseOnSimulatedHosts(t *testing.T) {
	testkit.Long(t, testkit.GroupClients)
	m := Start(t, Options{Sim: true})
	m.CLI("image", "import", guestimg.Tiny(t), "--name", "debian-12", "--root-size", "1")
	l := newLearner(t, m)
	for _, e := range course.Exercises() {
		l.solve(e, func(step, output string) {
			if step == "bill/read" {
				l.readBill(output)
			}
		})
	}
	m.Kill()
	m.Up()
	const want = "3/3 1/3 3/3 4/4 2/3 3/3 2/2 3/3 4/4" // three steps need a real guest
	own, _ := l.course("list")
	for _, out := range []string{own, m.CLI("course", "progress")} {
		if got := strings.Join(regexp.MustCompile(`\d/\d`).FindAllString(out, -1), " "); got != want {
			t.Errorf("want the progress %s after the cleanup and a crash:\n%s", want, out)
		}
	}
	if out, err := l.course("check", "1"); err != nil || strings.Count(out, ": done") != 3 {
		t.Errorf("checking a completed exercise: %v\n%s", err, out)
	}
	if out, err := l.course("show", "metadata"); err != nil || !strings.Contains(out, "In the instance:\n\nimds() {") {
		t.Errorf("mica course show: %v\n%s", err, out)
	}
}

// TestCourseWithDebian does the exercises that have commands for a guest, or that show the host's kernel.
//
//testrun:takes 14m
//testrun:covers controlplane/services/course
func TestCourseWithDebian(t *testing.T) {
	testkit.Long(t, testkit.GroupDebian)
	m := real(t, "--cpu-overcommit", "16")
	m.ImportDebian()
	l := newLearner(t, m)
	outputs := map[string]string{"metadata/credentials": "<DescribeInstancesResponse", "snapshots/restore": "my only copy"}
	pageLoads := map[string]bool{"vpc/gateway": true, "firewalls/stateful": true, "firewalls/stateless": false, "firewalls/replies": true}
	for _, e := range course.Exercises()[:5] {
		l.solve(e, func(step, output string) {
			if !strings.Contains(output, outputs[step]) {
				t.Errorf("%s: want %q in:\n%s", step, outputs[step], output)
			}
			if step == "first-instance/connect" {
				l.guest("true")
			}
			if want, ok := pageLoads[step]; ok {
				address := l.address("web")
				testkit.Wait(t, 4*patience, "port 80 after "+step, func() bool { return Reachable(address, 80) == want })
			}
		})
	}
}

//testrun:covers controlplane/services/course controlplane/tenancy/classes
func TestConsoleCourse(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	image, account := m.ImportTiny(), m.NewAccount("student")
	s := newOwner(t, account)
	s.open("Learn")
	s.Click("Your first instance")
	s.Click("Check step 1")
	s.Sees("You have no instance named first")
	tags := "ResourceType=instance,Tags=[{Key=Name,Value=first}]"
	account.WaitState(account.Run("--image-id", image, "--instance-type", "t2.micro", "--tag-specifications", tags), "running")
	s.Click("Check step 1")
	s.Sees("1 of 3 steps done")
	s.Sees("Boot 1 of i-")
	s.Click("AWS CLI")
	s.Sees("aws ec2 run-instances")
	s.Inspect("exercise")
	s.open("Learn")
	s.Click("The bill")
	s.Fill("Usage type with the largest cost", "<b>rent")
	s.Click("Check step 1")
	s.Sees(`no usage type "<b>rent"`)

	teacher := newOwner(t, m)
	teacher.open("Learn")
	teacher.Sees("1/3")
	teacher.Inspect("course progress")
}
