package e2e

import (
	"encoding/csv"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/test/testenv"
)

// quickChecks replaces the checks of grade.py. A recovery below 1 s is never inconclusive.
const quickChecks = `CHECKS = {
    "alone": "-n 1 --duration 100ms --timeout 5m --init-timeout 5m",
    "apart": "-n 2 --duration 100ms --loss 100% --recovery 0s --timeout 5m --init-timeout 5m",
}`

// TestLongGrading grades a class, and then grades it again after one student has changed a file.
func TestLongGrading(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	r := newReader(t)
	write := func(name, content string) {
		path := filepath.Join(r.dir, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
		require.NoError(t, os.WriteFile(path, []byte(content), 0o644))
	}
	grade := func() [][]string {
		r.output(t, "python3 grade.py class results")
		rows, err := csv.NewReader(strings.NewReader(readText(t, r.dir+"/results/grades.csv"))).ReadAll()
		require.NoError(t, err)
		require.Len(t, rows, 6)
		return rows
	}

	write("grade.py", withChecks(t, quickChecks))
	write("class/=empty/notes.txt", "")
	write("class/ada/node.py", readText(t, examplesDir+"/flood.py"))
	write("class/ben/node", "#!/bin/sh\necho started >>"+r.dir+"/starts\necho hello\nexec cat\n")
	write("class/cleo/Makefile", "node:\n\t@echo node.c:3: error: no x; exit 1\n")
	write("class/dan/Makefile", "nothing:\n")

	rows := grade()
	assert.Equal(t, []string{"submission", "alone", "alone reason", "apart", "apart reason"}, rows[0])
	assert.Equal(t, []string{"'=empty", "fail"}, rows[1][:2], "a spreadsheet must not see a formula")
	assert.Contains(t, rows[1][2], "none of the files node.py")
	assert.Equal(t, []string{"ada", "pass", "", "fail"}, rows[2][:4])
	assert.Contains(t, rows[2][4], "lost 1 of 1 value")
	assert.Equal(t, []string{"ben", "fail", "node n0: line 1 of its output is not JSON: hello"}, rows[3][:3])
	assert.Equal(t, []string{"cleo", "fail", "make failed: node.c:3: error: no x"}, rows[4][:3])
	assert.Equal(t, []string{"dan", "fail", `the program "./node" does not exist`}, rows[5][:3])
	assert.FileExists(t, r.dir+"/results/ada/apart/messages.jsonl")

	starts := readText(t, r.dir+"/starts")
	write("class/ada/node.py", "raise SystemExit(7)\n")
	again := grade()
	assert.Equal(t, []string{"ada", "fail", "node n0 exited with code 7 before it answered init"}, again[2][:3])
	assert.Equal(t, rows[3], again[3])
	assert.Equal(t, starts, readText(t, r.dir+"/starts"), "an unchanged submission is not run again")

	out, err := r.shell("python3 grade.py class class/results").CombinedOutput()
	require.Error(t, err)
	assert.Contains(t, string(out), "RESULTS must be outside of SUBMISSIONS")
}

// overloadedJudge stands in for gossip. It fails under load, as often as the file "failures" of the submission says,
// and then passes. The submission "calm" fails without load.
const overloadedJudge = `#!/bin/sh
echo run >>../runs
[ "$(wc -l <../runs)" -gt "$(cat failures)" ] && exit 0
case $PWD in */calm/program) overloaded=false ;; *) overloaded=true ;; esac
echo "<testsuites><testsuite><properties><property name='overloaded' value='$overloaded'/></properties>"
echo "<testcase><failure message='invalid: wrong sum'/></testcase></testsuite></testsuites>"
exit 3
`

func TestLongGradingRepeatsAFailureUnderLoad(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	python, err := exec.LookPath("python3")
	if err != nil {
		t.Skip("python3 is not installed")
	}

	dir := t.TempDir()
	write := func(name, content string) {
		path := filepath.Join(dir, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
		require.NoError(t, os.WriteFile(path, []byte(content), 0o755))
	}
	write("bin/gossip", overloadedJudge)
	write("grade.py", withChecks(t, `CHECKS = {"only": ""}`))
	for name, failures := range map[string]string{"calm": "1", "unlucky": "1", "wrong": "9"} {
		write("class/"+name+"/node.py", "")
		write("class/"+name+"/failures", failures)
	}

	for range 2 { // the second call finds all grades saved
		grade := exec.CommandContext(t.Context(), python, "grade.py", "class", "results")
		grade.Dir = dir
		grade.Env = append(os.Environ(), "PATH="+dir+"/bin:"+os.Getenv("PATH"))
		out, err := grade.CombinedOutput()
		require.NoError(t, err, "%s", out)

		assert.Equal(t, []string{"calm,fail,wrong sum", "unlucky,pass,", "wrong,fail,wrong sum", ""},
			strings.Split(readText(t, dir+"/results/grades.csv"), "\r\n")[1:])
		for name, runs := range map[string]int{"calm": 1, "unlucky": 2, "wrong": 2} {
			assert.Equal(t, strings.Repeat("run\n", runs), readText(t, dir+"/results/"+name+"/runs"), name)
		}
	}
}

// withChecks returns the text of grade.py with other checks.
func withChecks(t *testing.T, checks string) string {
	original := regexp.MustCompile(`(?ms)^CHECKS = \{.*?^\}`)
	return original.ReplaceAllLiteralString(readText(t, examplesDir+"/grade.py"), checks)
}
