package reproduce

// chitchat measures the failure detector with chitchat's heartbeats, which rise with each packet.
func chitchat(quick bool) Table {
	cluster := func(nodes, gap, first, last string) point {
		return point{value: nodes, name: nodes + " nodes", figures: []figure{
			target("mean gap", ReimplementedTarget, gap).withinPercent(5).from("phi_mean_gap"),
			target("first node convicts", ReimplementedTarget, first).withinPercent(10).from("detect_dead"),
			target("last node convicts", ReimplementedTarget, last).withinPercent(10).from("detect_last"),
		}}
	}

	return Table{
		Name:   "chitchat",
		Title:  "chitchat: phi accrual with a heartbeat for each packet",
		Source: IndependentSource + ", which follows chitchat's lib.rs and server.rs",
		Setting: "times in seconds. A node crashes after 10 minutes, and each other node convicts it, that is, " +
			"declares it dead",
		series: []series{{
			args:   "--preset chitchat -n * --settle 10m --fault 'crash 4' --messages 0",
			runs:   pick(quick, 10, 100),
			points: []point{cluster("5", "0.49", "3.8", "5.3"), cluster("20", "0.65", "4.8", "7.2")},
		}},
	}
}
