@rem Calls the program of this checkout; the build does nothing if it is up to date.
@rem A build that fails is no answer of FlowSim's: 75 says that something could not be read or written.
@dotnet build "%~dp0Scenarios" -c Release --verbosity quiet --nologo -clp:NoSummary 1>&2
@if errorlevel 1 exit /b 75
@dotnet run --no-build -c Release --project "%~dp0Scenarios" -- %*
