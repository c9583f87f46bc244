package main

import (
	"context"
	"fmt"
	"os"
	"regexp"
	"runtime"
	"slices"
	"strings"
)

// machine describes the machine, the program, and the repetitions.
func (b *bench) machine(ctx context.Context) (string, error) {
	version, err := output(b.gossip(ctx, "version"))
	if err != nil {
		return "", fmt.Errorf("%w; run make build, or name the program with -program", err)
	}
	memoryKiB, err := readKiB("/proc/meminfo", "MemTotal")
	if err != nil {
		return "", fmt.Errorf("%w; the benchmark needs Linux", err)
	}
	release, err := os.ReadFile("/proc/sys/kernel/osrelease")
	if err != nil {
		return "", err
	}

	t := newTable("Setting", "Value")
	t.add("Processor", fmt.Sprintf("%s, %d cores", processorName(), runtime.NumCPU()))
	t.add("Memory", amount(memoryKiB/(1<<20), 2, "GiB"))
	kernel := regexp.MustCompile(`^\d+\.\d+`).Find(release)
	t.add("System", fmt.Sprintf("Linux %s, %s", kernel, b.fileSystem(ctx)))
	t.add("Program", strings.TrimSpace(version))
	t.add("Repetitions", b.repetitions())
	if b.isSmall {
		t.add("Sizes", "reduced by `-small`; the figures are not comparable with those of a full run")
	}
	return t.String(), nil
}

func (b *bench) repetitions() string {
	if slices.ContainsFunc(b.contenders, func(c contender) bool { return c.hasExtraRuns }) {
		return fmt.Sprintf("%d for the throughput of `raw`, `dedup` and `flood`; "+
			"%d for other throughputs and for network size; %d for the rest",
			b.runs*extraRunsFactor, b.runs, b.fewRuns())
	}
	return fmt.Sprintf("%d for throughput and network size; %d for the rest", b.runs, b.fewRuns())
}

// processorName returns the model of the processor, or only its architecture if Linux does not report the model.
func processorName() string {
	info, _ := os.ReadFile("/proc/cpuinfo")
	if match := regexp.MustCompile(`(?m)^model name\s*: (.+)`).FindSubmatch(info); match != nil {
		return string(match[1])
	}
	return runtime.GOARCH
}

// fileSystem returns the type of the file system that holds the state directory.
func (b *bench) fileSystem(ctx context.Context) string {
	out, err := output(command(ctx, "df", "--output=fstype", b.dir))
	words := strings.Fields(out) // the column title and the type
	if err == nil && len(words) == 2 {
		return words[1]
	}
	return "unknown file system"
}

// readKiB returns the value of an entry in a file such as /proc/meminfo, in KiB.
func readKiB(path, entry string) (float64, error) {
	content, err := os.ReadFile(path)
	if err != nil {
		return 0, err
	}
	found := findNumbers(string(content), `(?m)^`+entry+`:\s+(\d+) kB$`)
	if len(found) == 0 {
		return 0, fmt.Errorf("%s has no entry %s", path, entry)
	}
	return found[0], nil
}
