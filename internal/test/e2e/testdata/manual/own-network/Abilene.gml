# This stands in for the file that the guide downloads: four of its cities, with rounded coordinates.
graph [
  node [ id 0 label "Seattle" Latitude 47.6 Longitude -122.3 ]
  node [ id 1 label "Sunnyvale" Latitude 37.4 Longitude -122.0 ]
  node [ id 2 label "Los Angeles" Latitude 34.1 Longitude -118.2 ]
  node [ id 3 label "Denver" Latitude 39.7 Longitude -105.0 ]
  edge [ source 0 target 1 ]
  edge [ source 0 target 3 ]
  edge [ source 1 target 2 ]
  edge [ source 1 target 3 ]
]
