package netmodel

// A City is a place for the nodes of --latency world.
type City struct {
	Name                string
	Latitude, Longitude float64 // the coordinates of the city, in degrees
	percent             int     // the percentage of all nodes that is in the city
}

// cities returns the places of --latency world. Their percentages add up to 100. The total of each region is its share
// of Bitcoin's nodes in 2019, rounded from NetworkConfiguration.java of github.com/dsg-titech/simblock. The division
// within a region is our choice. Any change to this list, even to its order, changes the results of all seeds.
func cities() []City {
	return []City{
		// Europe: 50 %
		{"Frankfurt", 50.11, 8.68, 12},
		{"Amsterdam", 52.37, 4.90, 6},
		{"Paris", 48.86, 2.35, 6},
		{"London", 51.51, -0.13, 5},
		{"Berlin", 52.52, 13.40, 3},
		{"Helsinki", 60.17, 24.94, 3},
		{"Dublin", 53.35, -6.26, 2},
		{"Madrid", 40.42, -3.70, 2},
		{"Moscow", 55.76, 37.62, 2},
		{"Warsaw", 52.23, 21.01, 2},
		{"Zurich", 47.38, 8.54, 2},
		{"Kyiv", 50.45, 30.52, 1},
		{"Milan", 45.46, 9.19, 1},
		{"Prague", 50.08, 14.44, 1},
		{"Stockholm", 59.33, 18.07, 1},
		{"Vienna", 48.21, 16.37, 1},

		// North America: 33 %
		{"Washington", 38.91, -77.04, 7},
		{"Chicago", 41.88, -87.63, 4},
		{"New York", 40.71, -74.01, 4},
		{"San Jose", 37.34, -121.89, 4},
		{"Dallas", 32.78, -96.80, 3},
		{"Atlanta", 33.75, -84.39, 2},
		{"Los Angeles", 34.05, -118.24, 2},
		{"Montreal", 45.50, -73.57, 2},
		{"Seattle", 47.61, -122.33, 2},
		{"Toronto", 43.65, -79.38, 2},
		{"Miami", 25.76, -80.19, 1},

		// Asia without Japan: 12 %
		{"Singapore", 1.35, 103.82, 4},
		{"Hong Kong", 22.32, 114.17, 2},
		{"Seoul", 37.57, 126.98, 2},
		{"Shanghai", 31.23, 121.47, 2},
		{"Beijing", 39.90, 116.41, 1},
		{"Mumbai", 19.08, 72.88, 1},

		// Japan, Australia and South America
		{"Tokyo", 35.68, 139.69, 2},
		{"Sydney", -33.87, 151.21, 2},
		{"São Paulo", -23.55, -46.63, 1},
	}
}
